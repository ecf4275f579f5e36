# Installation and packaging. The deb and the tarball contain the files that `install` installs.
.PHONY: warn-outdated install uninstall deb tarball image image-test package-test man completions

PREFIX ?= /usr/local
DESTDIR ?=
VERSION := $(shell sed -n 's/.*static let version = "\(.*\)"/\1/p' Sources/CLI/Skep.swift)
PACKAGES := .build/packages
# All packaged files get the commit's timestamp.
export SOURCE_DATE_EPOCH ?= $(shell git log -1 --format=%ct 2>/dev/null || date +%s)

# Under sudo, reuse the user's build, because root may not have Swift installed.
ROOT_BUILD := $(if $(and $(SUDO_USER),$(wildcard $(SKEP))),,build)

install: $(ROOT_BUILD) ## install skep in PREFIX (default /usr/local), under DESTDIR if it is set
	@packaging/install.sh $(SKEP) "$(DESTDIR)$(PREFIX)"
	@$(SKEP) --version

uninstall: ## remove the installed files
	@packaging/install.sh --remove "$(DESTDIR)$(PREFIX)"

warn-outdated:
	@packaging/warn-outdated.sh

deb: build warn-outdated ## build a package for Debian and Ubuntu in .build/packages
	@mkdir -p $(PACKAGES)
	@packaging/deb.sh $(SKEP) $(VERSION) $(PACKAGES)/skep_$(VERSION)_$$(dpkg --print-architecture).deb

tarball: build warn-outdated ## build a relocatable tarball in .build/packages
	@mkdir -p $(PACKAGES)
	@name=skep-$(VERSION)-linux-$$(uname -m); \
	    packaging/tarball.sh $(SKEP) $$name $(PACKAGES)/$$name.tar.xz; ls -1 $(PACKAGES)/$$name.tar.xz

image: $(ROOT_BUILD) warn-outdated ## build the Docker image skep:VERSION and tag it skep:latest (needs root and debootstrap)
	@packaging/image.sh $(SKEP) skep:$(VERSION)
	@docker tag skep:$(VERSION) skep:latest

image-test: TOOLS := $(REAL_TOOLS) debootstrap
image-test: build ## run the console and the CI examples in that image, over SSH to a lab (needs root)
	packaging/test-image.sh $(SKEP)

man: build ## generate the man pages in .build/man
	@mkdir -p .build/man
	@$(SKEP) man --write-to .build/man
	@ls -1 .build/man/*.1

completions: build ## generate the bash, zsh and fish completion scripts in .build/completions
	@mkdir -p .build/completions
	@for shell in bash zsh fish; do $(SKEP) completions $$shell > .build/completions/skep.$$shell; done
	@ls -1 .build/completions/skep.*

package-test: deb tarball ## test the packages in Debian 11 and in a root with only BusyBox (needs root, debootstrap and busybox-static)
	packaging/test.sh $(PACKAGES)
