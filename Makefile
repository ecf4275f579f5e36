.DEFAULT_GOAL := help
.PHONY: help lab lab-down lab-test contract contract-fuzz simulate simulate-flaws simulate-nightly deps fuzz
.PHONY: run demo build casts test unit lint format golden screens fidelity bench function-order clean

# Packages of the system that the build and the tests need; installed once, by `deps`.
# Colors are a flag of the compiler's: a build whose output goes to a pipe would do everything anew.
BUILD_FLAGS ?= --no-color-diagnostics
# The commit that --version names, and its date, which stands in the packages, too.
COMMIT := $(shell git rev-parse --short=12 HEAD 2>/dev/null)$(shell git diff --quiet HEAD 2>/dev/null || echo +)
DATE := $(shell git log -1 --format=%cs 2>/dev/null)
# Release builds are for any machine: Swift's libraries are linked in, and so are those of C that have an archive
# here, which the linker finds first. The same commit gives the same program in any folder. One set of flags for all,
# since others would build everything anew.
# Types are not looked up by their mangled names: each such look-up goes through all conformances of the program,
# which is a quarter of its start.
# Functions that a console runs stand together: the system maps code in large pieces, and they are a tenth of it.
ARCHIVES := $(CURDIR)/.build/archives
FUNCTIONS := Tools/FunctionOrder/functions.txt
ORDER := $(CURDIR)/.build/function-order
# Linkers differ in how they are told; one that is neither of these keeps its own order.
LINKER := $(shell clang -Wl,--version 2>/dev/null | grep -owE -m1 'gold|LLD')
ORDER_gold := -Xlinker --section-ordering-file=$(ORDER)
ORDER_LLD := -Xlinker --symbol-ordering-file=$(ORDER) -Xlinker --no-warn-symbol-ordering
SWIFT_STATIC := $(wildcard $(dir $(realpath $(shell command -v swift)))../lib/swift_static)
RELEASE := SKEP_COMMIT=$(COMMIT) SKEP_DATE=$(DATE) swift build -c release -debug-info-format none \
    $(if $(SWIFT_STATIC),--static-swift-stdlib) -Xlinker -L$(ARCHIVES) -Xlinker --as-needed -Xlinker -ltinfo \
    -Xlinker --no-export-dynamic -Xcc -ffile-prefix-map=$(CURDIR)=. \
    -Xswiftc -Xfrontend -Xswiftc -disable-concrete-type-metadata-mangled-name-accessors \
    -Xswiftc -Xfrontend -Xswiftc -function-sections $(ORDER_$(LINKER))
SKEP := .build/release/skep
# What `make simulate` tells: SEEDS is a count or a range such as 100..199; SEED is one seed.
SEEDS ?= 200
SEED ?=
STEPS ?= 40
# Of the scripts that a real dockerd answers as well, those that `make test` tells, too: one waits long for
# what a real swarm does after its leader is lost. `make contract` tells all of them.
STEADY := chapter12,chapter13,chapter14,errors,logs,nodes,objects,progress,quorum,sdk,services,swarm
# Minutes that they get; what has not been told by then is said aloud.
CONTRACT_MINUTES ?= 15
# Suites with sockets, terminals, processes and deadlines, a few tests at a time: beside the thousands that
# only compute, or all at once, each of their steps would wait until a deadline has passed.
TIMED := ^(ConsoleLoop|Curses|EndToEnd|EngineClient|EngineServer|Hosting|Journey|PortBalancing|ProcessReplicas|Program|Reach|TLS|Terminal|Upkeep)
FEW := --experimental-maximum-parallelization-width 8
# Suites that change a real swarm or engine, one after the other: they wait for its containers.
REAL_SWARM := ContractTests.(LocalReplica|RealSwarm|RegistryTests)
# Ends a suite that hangs, so that whoever waits learns of it.
BOUNDED := timeout --foreground -k 10 2400

help: ## show this
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 12

deps: ## install what this machine lacks (apt), once
	@missing=""; \
	[ -e /usr/include/ncurses.h ] || missing="$$missing libncurses-dev"; \
	[ -e /usr/include/sqlite3.h ] || missing="$$missing libsqlite3-dev"; \
	[ -e /usr/include/yaml.h ] || missing="$$missing libyaml-dev"; \
	[ -e /usr/include/openssl/evp.h ] || missing="$$missing libssl-dev"; \
	command -v tmux >/dev/null || missing="$$missing tmux"; \
	command -v git >/dev/null || missing="$$missing git"; \
	if [ -n "$$missing" ]; then \
	    echo "installing$$missing"; \
	    if [ "$$(id -u)" = 0 ]; then sudo=; else sudo=sudo; fi; \
	    $$sudo apt-get update -qq || true; \
	    $$sudo env DEBIAN_FRONTEND=noninteractive \
	        apt-get install -y -qq --no-install-recommends $$missing </dev/null; \
	fi
	@command -v swift >/dev/null || { \
	    echo "skep needs Swift 6.3: see https://www.swift.org/install/linux/"; exit 1; }

build: deps $(ARCHIVES) $(ORDER) ## build the program in release
	$(RELEASE) --product skep $(BUILD_FLAGS)

$(ARCHIVES):
	@mkdir -p $@
	@for name in crypto ncursesw sqlite3 ssl stdc++ tinfo yaml; do \
	    file=$$(clang -print-file-name=lib$$name.a); [ ! -e "$$file" ] || ln -sf "$$file" $@; done

# The program goes too: nothing else would have it linked anew.
$(ORDER): $(FUNCTIONS)
	@mkdir -p $(@D)
	@sed '$(if $(filter gold,$(LINKER)),s/^/.text./)' $< > $@
	@rm -f $(SKEP)

function-order: build ## trace anew which functions a console runs, for the linker (x86-64, curl)
	Tools/FunctionOrder/order.sh $(SKEP) > .build/functions.txt
	mv .build/functions.txt $(FUNCTIONS)

run: build ## the console on a living cluster
	@$(SKEP) demo

demo: run ## the same

test: deps lint ## everything that must be green
	swift build --build-tests $(BUILD_FLAGS)
	$(BOUNDED) swift test --skip-build --skip 'ContractTests|LabTests' --skip '$(TIMED)' $(BUILD_FLAGS)
	$(BOUNDED) swift test --skip-build --filter '$(TIMED)' $(FEW) $(BUILD_FLAGS)
	SKEP_CONTRACT_SCRIPTS=$(STEADY) SKEP_CONTRACT_MINUTES=$(CONTRACT_MINUTES) \
	    $(BOUNDED) swift test --skip-build --filter ContractTests --skip '$(REAL_SWARM)' $(BUILD_FLAGS)
	$(BOUNDED) swift test --skip-build --no-parallel --filter '$(REAL_SWARM)' $(BUILD_FLAGS)
	# What `make run` runs: the compiler may refuse to optimize what it builds otherwise.
	$(MAKE) build simulate
	$(SKEP) --version

fuzz: simulate ## the same as simulate

simulate: deps $(ARCHIVES) $(ORDER) ## random clusters under random faults: SEEDS=200 or 100..199, SEED=123, STEPS=40
	$(RELEASE) --product skep-simulate $(BUILD_FLAGS)
	@.build/release/skep-simulate --steps $(STEPS) \
	    $(if $(SEED),--seed $(SEED) --trace,--seeds $(SEEDS))

simulate-flaws: deps $(ARCHIVES) $(ORDER) ## plant known bugs and print how many seeds it takes to find each
	$(RELEASE) --product skep-simulate $(BUILD_FLAGS)
	@.build/release/skep-simulate --steps $(STEPS) --seeds $(SEEDS) --flaws

simulate-nightly: ## the same with ten thousand seeds
	$(MAKE) simulate SEEDS=10000

unit: deps ## everything but the end-to-end suites
	swift test --skip EndToEndTests $(BUILD_FLAGS)

lab-test: deps ## the console in a terminal on a real swarm of five dockerd (root, docker.io)
	swift test --filter LabTests $(BUILD_FLAGS)

contract: deps ## docker commands told to a real dockerd and to skep, answers compared (root, docker.io)
	swift test --filter ContractTests $(BUILD_FLAGS)

contract-fuzz: build ## send the served API what docs/dev/openapi.yaml allows; SEED=1 (needs a registry)
	Tests/contract-fuzz.sh $(SKEP) 25 $(or $(SEED),1)

lint: ## the format, the layers and the banned words
	swift format lint --strict --recursive --parallel Sources Tests Tools Package.swift

format: ## put the sources into the format
	swift format --in-place --recursive --parallel Sources Tests Tools Package.swift

golden: deps ## write the golden screens anew and show what changed
	SKEP_GOLDEN=write SKEP_WRITE_GOLDENS=1 swift test --filter 'ConsoleTests|ThemingTests' $(BUILD_FLAGS) || true
	git diff --stat -- Tests

screens: deps ## the golden screens that differ from the last commit, side by side in .build/screens.html
	@swift run $(BUILD_FLAGS) ScreenReview

fidelity: deps ## write which tests prove which rule into docs/dev/fidelity.md
	SKEP_WRITE_FIDELITY=1 swift test --filter FidelityTests $(BUILD_FLAGS)
	git diff --stat -- docs

bench: build ## the figures of docs/dev/performance.md, one per line: name value unit
	$(RELEASE) --product skep-bench $(BUILD_FLAGS)
	@.build/release/skep-bench $(SKEP)

casts: build ## play Journeys/*.journey and record them as asciicasts in .build/casts
	swift build --product skep-casts $(BUILD_FLAGS)
	@.build/debug/skep-casts --binary $(SKEP) Journeys/*.journey

lab: ## a real Docker Swarm of five nodes to try skep on (root, dockerd; nothing is installed)
	@lab/lab.sh up $(if $(TLS),--tls,$(if $(TCP),--tcp))

lab-down: ## stop the lab and remove every trace of it
	@lab/lab.sh down

include packaging/targets.mk

clean: ## remove what was built
	rm -rf .build
