.DEFAULT_GOAL := help
.PHONY: help lab lab-down lab-test contract contract-fuzz simulate simulate-flaws simulate-nightly deps fuzz
.PHONY: fuzz-parsers build-tests build-all test-system test-sockets test-forecasts test-real test-smoke
.PHONY: test-end-to-end test-nightly test-undo sequences robustness robustness-cluster random-user
.PHONY: run demo build casts screenshot test unit lint format golden screens bench clean

# Color diagnostics are a compiler flag, so without this, piping the output would trigger a full rebuild.
BUILD_FLAGS ?= --no-color-diagnostics
# The commit that --version prints, and its date, which the packages also use.
COMMIT := $(shell git rev-parse --short=12 HEAD 2>/dev/null)$(shell git diff --quiet HEAD 2>/dev/null || echo +)
DATE := $(shell git log -1 --format=%cs 2>/dev/null)
# Huge pages and a larger malloc cache make the compiler about a tenth faster.
SWIFT := GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=4000:glibc.malloc.top_pad=67108864 swift
# The program, the tests and the tools share this build, because changing flags triggers a full rebuild. skep is linked
# statically, so that it runs on any Linux.
BUILD := SKEP_STATIC=1 SKEP_COMMIT=$(COMMIT) SKEP_DATE=$(DATE) $(SWIFT) build -c release -debug-info-format none \
    -Xcc -ffile-prefix-map=$(CURDIR)=. $(BUILD_FLAGS)
SWIFT_PATHS := Sources Tests Tools Package.swift
BUILT_SKEP := .build/release/skep
SKEP := $(BUILT_SKEP)
# Options for `make simulate`. SEEDS is a count or a range such as 100..199. SEED runs a single seed.
SEEDS ?= 200
SEED ?=
STEPS ?= 40
# Options for `make robustness`. The expected failures describe this commit, so they do not apply to another SKEP.
ENGINE ?= simulated
SCENARIO ?=
KIND ?= rounds
EXPECTED := $(if $(filter $(BUILT_SKEP),$(SKEP)),Tools/Agreement/Robustness/expected-failures.txt)
ROBUSTNESS := exec .build/release/skep-simulate robustness $(SKEP) --kind $(KIND) \
    $(if $(SCENARIO),--scenario '$(SCENARIO)')
# Sends new registry credentials to a database that skep has pinned before, which the first seeds do not.
NEW_LOGIN := simulated 5 159; cache remove.stack after none none cancel; web deploy.unchanged after none none cancel
# Options for `make sequences`.
LENGTH ?= 2
SLICE ?=
SEQUENCE ?=
FUZZ_SECONDS ?= 600
FUZZER := .build-fuzz/release/ParserFuzzer
CORPUS := .build-fuzz/corpus

# `make test` compiles every suite in Tests except these, which need sockets, terminals or an engine.
SYSTEM_SUITES := ConsoleLoop Contract Curses EngineClient EngineServer JourneyKit LocalReplicas NodeAccess PortBalancing \
    ProgramKit TLS TerminalKit
SUITES := $(filter-out $(SYSTEM_SUITES) Classroom Lab,$(patsubst %Tests,%,$(notdir $(wildcard Tests/*/*Tests))))

# The trait `.optIn` divides the suites among the test commands: see Tests/Kits/SuiteKit.
MAIN_KEYS := ^LabTests.MainKeysTests
# The scripts limit the number of their engines themselves. All other tests on real engines run serially.
SCRIPTS := ^ContractTests.ContractTests
# Tests with timeouts run a few at a time, and never alongside the thousands of CPU-bound tests.
FEW := --experimental-maximum-parallelization-width 8
# What the tests need, as PROGRAM or PROGRAM:PACKAGE.
ENGINE_TOOLS := curl openssl pgrep:procps docker:docker.io docker-py:python3-docker dockerd:docker.io \
    busybox:busybox-static ip:iproute2 iptables
REAL_TOOLS := $(ENGINE_TOOLS) podman /usr/lib/podman/netavark:netavark /usr/lib/podman/aardvark-dns:aardvark-dns \
    docker-registry htpasswd:apache2-utils sshd:openssh-server redis-check-aof:redis-tools

help: ## list the targets
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 18

deps: ## install missing system packages with apt
	@missing=""; \
	[ -e /usr/include/ncurses.h ] || missing="$$missing libncurses-dev"; \
	[ -e /usr/include/pcre2.h ] || missing="$$missing libpcre2-dev"; \
	[ -e /usr/include/sqlite3.h ] || missing="$$missing libsqlite3-dev"; \
	[ -e /usr/include/yaml.h ] || missing="$$missing libyaml-dev"; \
	[ -e /usr/include/zlib.h ] || missing="$$missing zlib1g-dev"; \
	[ -e /usr/include/zstd.h ] || missing="$$missing libzstd-dev"; \
	[ -e /usr/include/toml++/toml.h ] || missing="$$missing libtomlplusplus-dev"; \
	[ -e /usr/include/openssl/evp.h ] || missing="$$missing libssl-dev"; \
	has() { if [ $$1 = docker-py ]; then python3 -c 'import docker'; else PATH=$$PATH:/usr/sbin command -v $$1; fi; }; \
	for tool in git $(TOOLS); do has $${tool%:*} >/dev/null 2>&1 || missing="$$missing $${tool#*:}"; done; \
	if [ -n "$$missing" ]; then \
	    echo "installing$$missing"; \
	    if [ "$$(id -u)" = 0 ]; then sudo=; else sudo=sudo; fi; \
	    $$sudo apt-get update -qq || true; \
	    $$sudo env DEBIAN_FRONTEND=noninteractive \
	        apt-get install -y -qq --no-install-recommends $$missing </dev/null; \
	fi
	@command -v swift >/dev/null || { \
	    echo "skep needs Swift 6.3: see https://www.swift.org/install/linux/"; exit 1; }

build: deps ## build skep in release mode
	@[ -e $(BUILT_SKEP) ] || echo "The first build takes 8 to 30 minutes on two cores."
	@$(BUILD) --product skep

run: build ## run the console on the simulated demo cluster
	@$(SKEP) demo

demo: run ## alias for run

test: TOOLS := curl shellcheck zsh fish
lint: TOOLS := shellcheck
test-sockets test-smoke test-nightly robustness robustness-cluster: TOOLS := $(ENGINE_TOOLS) zsh fish zstd
test-real contract lab-test: TOOLS := $(REAL_TOOLS)

build-tests: deps
	@[ -e .build/release/skepPackageTests.xctest ] || \
	    echo "The first make test takes 15 to 65 minutes on two cores, or half of that after make run."
	@SKEP_TESTS='$(SUITES)' $(BUILD) --build-tests

build-all: deps
	@$(BUILD) --build-tests

test: build-tests lint unit ## run lint, the in-process suites, the compatibility tests and a few journeys (no Docker)
	@Tests/run.sh --group quick $(FEW)

test-sockets: build-all ## test sockets and terminals (needs the docker CLI)
	@docker stack deploy --help | grep -q -- --detach || { \
	    echo "The tests compare skep with docker CLI 26 or later: see https://docs.docker.com/engine/install/"; exit 1; }
	Tests/run.sh --filter ^ClassroomTests --no-parallel
	SKEP_BINARY=$(abspath $(SKEP)) Tests/run.sh --group system $(SYSTEM_SUITES:%=--filter ^%Tests) \
	    --without real --skip ^EndToEndTests $(FEW)

test-system: test-sockets ## also test the binary end to end, pairs of actions and robustness
	$(MAKE) -j2 test-end-to-end test-forecasts
	.build/release/skep-simulate sequences --flaws
	$(MAKE) sequences
	$(MAKE) robustness SEEDS=1..2
	$(MAKE) robustness SCENARIO='$(NEW_LOGIN)'
	$(MAKE) random-user SEEDS=1..8

test-real: contract lab-test ## run the contract and lab tests on real engines (needs root and an idle machine)

# The installed engine needs no download, and does not change from one day to the next.
test-smoke: build-all ## test one real engine, and the console's main keys on three real nodes (needs root)
	Tests/run.sh --filter ^ContractTests.SmokeTests
	LAB_ENGINE=$${LAB_ENGINE:-installed} Tests/run.sh --filter '$(MAIN_KEYS)'

test-nightly: build-all ## run the long randomized tests, the fuzzer, triples of actions and more seeds of robustness (needs the docker CLI)
	Tests/run.sh --group long --skip UndoRuleTests
	.build/release/skep-simulate --steps $(STEPS) --seeds $(SEEDS)
	$(MAKE) sequences LENGTH=3
	$(MAKE) robustness SEEDS=3..30
	$(MAKE) robustness SEEDS=1..10 KIND=histories

test-undo: build-all ## compare the undo of every history of up to four actions with its model
	Tests/run.sh --filter UndoRuleTests

# The end-to-end tests block their threads for minutes, and Swift has only one thread per core. In the same process, they
# would make the other tests miss their timeouts.
test-end-to-end:
	SKEP_BINARY=$(abspath $(SKEP)) Tests/run.sh --filter ^EndToEndTests --without quick $(FEW)

# The low priority lets the end-to-end tests beside it meet their timeouts.
test-forecasts:
	nice -n 19 $(MAKE) robustness KIND=forecasts SEEDS=8

fuzz: simulate ## alias for simulate

simulate: deps ## fuzz the simulated Swarm (SEEDS=200 or 100..199, SEED=123, STEPS=40)
	@$(BUILD) --product skep-simulate
	@.build/release/skep-simulate --steps $(STEPS) \
	    $(if $(SEED),--seed $(SEED) --trace,--seeds $(SEEDS))

robustness: build ## judge the binary from outside (KIND=rounds|histories|forecasts, SEEDS=200, SEED=17, ENGINE=real, SKEP=path)
	@$(BUILD) --product skep-simulate
	@$(ROBUSTNESS) --engine $(ENGINE) $(if $(EXPECTED),--expected $(EXPECTED)) $(if $(SEED),--seed $(SEED),--seeds $(SEEDS))

sequences: deps ## play every short sequence of actions in process (LENGTH=2, SLICE=database, SEQUENCE='web new; crash undo')
	@$(BUILD) --product skep-simulate
	@.build/release/skep-simulate sequences --length $(LENGTH) --expected Tools/FuzzCommand/Sequences/expected-failures.txt \
	    $(if $(SLICE),--slice '$(SLICE)') $(if $(SEQUENCE),--sequence '$(SEQUENCE)')

robustness-cluster: build ## start the cluster of a robustness scenario, to reproduce a failure by hand (SCENARIO=text)
	@$(BUILD) --product skep-simulate
	@$(ROBUSTNESS) --cluster

random-user: build ## press 1,000 random keys per seed in the real console, and fail on a crash or a hang (SEEDS=200, SEED=17, SKEP=path)
	@$(BUILD) --product skep-simulate
	@.build/release/skep-simulate random-user $(SKEP) $(if $(SEED),--seed $(SEED),--seeds $(SEEDS))

simulate-flaws: deps ## plant known bugs and print what finds each
	@$(BUILD) --product skep-simulate
	@.build/release/skep-simulate --steps $(STEPS) --seeds $(SEEDS) --flaws
	@.build/release/skep-simulate sequences --flaws

simulate-nightly: ## run simulate with 10,000 seeds
	$(MAKE) simulate SEEDS=10000

fuzz-parsers: deps ## fuzz the parsers with libFuzzer (PARSERS="stack env", default all; FUZZ_SECONDS=600 for each)
	SKEP_LIBFUZZER=1 swift build -c release --scratch-path .build-fuzz --product ParserFuzzer --sanitize fuzzer \
	    $(BUILD_FLAGS)
	@$(MAKE) --keep-going --no-print-directory $$(printf 'fuzz-parser-%s ' $(or $(PARSERS),$$($(FUZZER))))

# Swift's own crash handler is disabled, because it would keep libFuzzer from saving the input.
fuzz-parser-%:
	@mkdir -p $(CORPUS)/$*
	@SKEP_PARSER=$* SKEP_CORPUS=$(CORPUS)/$* SWIFT_BACKTRACE=enable=no $(FUZZER) $(CORPUS)/$* \
	    -max_total_time=$(FUZZ_SECONDS) -timeout=10 -rss_limit_mb=2048 -dict=Tests/Tools/ParserTests/limits.dict \
	    -artifact_prefix=$(CORPUS)/$*- > $(CORPUS)/$*.log 2>&1 || { echo "$*: failed, see $(CORPUS)/$*.log"; exit 1; }
	@echo "$*: $$(tail -n 1 $(CORPUS)/$*.log)"

# One suite uses a debug build, which recompiles only the changed files.
unit: $(if $(SUITE),deps,build-tests) ## run the in-process suites (SUITE=Scheduling for one suite, FILTER=regex for some tests)
ifdef SUITE
	SKEP_ALL_TESTS=1 SKEP_TESTS=$(SUITE) $(SWIFT) test $(if $(FILTER),--filter '$(FILTER)') $(FEW) $(BUILD_FLAGS)
else
	@Tests/run.sh --without any $(if $(FILTER),--filter '$(FILTER)')
endif

lab-test: build-all ## test the console and the operations on real five-node swarms (needs root)
	@command -v traefik >/dev/null || lab/fetch.sh apps .build/lab-apps
	PATH="$$PATH:$(CURDIR)/.build/lab-apps/usr/bin" Tests/run.sh --filter ^LabTests --skip '$(MAIN_KEYS)'
	Tests/run.sh --filter '$(MAIN_KEYS)'

contract: build-all ## compare skep with a real dockerd (needs root)
	Tests/run.sh --filter '$(SCRIPTS)'
	Tests/run.sh --group real --skip '$(SCRIPTS)' --skip ^LabTests --no-parallel

contract-fuzz: build ## fuzz the API server with requests from docs/dev/openapi.yaml (SEED=1; needs access to PyPI)
	Tests/contract-fuzz.sh $(SKEP) 25 $(or $(SEED),1)

lint: deps .build/linted ## check the formatting of the Swift sources, and the lab's scripts
	@shellcheck --severity=warning --external-sources --check-sourced lab/lab.sh lab/fetch.sh \
	    packaging/image.sh packaging/test-image.sh packaging/release-notes.sh packaging/warn-outdated.sh

# Checks the files that have changed since the last clean run, or all of them if the rules have.
.build/linted: .swift-format $(shell find $(SWIFT_PATHS) -name '*.swift') | deps
	@$(SWIFT) format lint --strict --recursive --parallel $(if $(filter .swift-format,$?),$(SWIFT_PATHS),$?)
	@mkdir -p .build && touch $@

format: ## format the Swift sources
	swift format --in-place --recursive --parallel $(SWIFT_PATHS)

golden: build ## regenerate the golden screens, the theme cards and the manual's generated pages, and list the changed files
	SKEP_GOLDEN=write SKEP_WRITE_GOLDENS=1 $(MAKE) unit SUITE=Console,Theming || true
	SKEP_GOLDEN=write SKEP_BINARY=$(abspath $(SKEP)) $(MAKE) unit SUITE=EndToEnd FILTER=ManualStructureTests
	git diff --stat -- Tests docs

screens: deps ## compare the golden screens with the last commit, side by side in .build/screens.html
	@swift run $(BUILD_FLAGS) ScreenReview

bench: build ## run the benchmarks of docs/dev/performance.md and print "name value unit" lines
	@$(BUILD) --product skep-bench
	@.build/release/skep-bench $(SKEP)

casts: build ## play Tests/Journeys/*.journey and record them as asciicasts in .build/casts
	@$(BUILD) --product skep-casts
	@.build/release/skep-casts --binary $(SKEP) Tests/Journeys/*.journey

screenshot: build ## regenerate the manual's pictures from the real program
	@$(BUILD) --product skep-casts
	@.build/release/skep-casts --binary $(SKEP) --svg --output docs/images docs/images/*.journey

lab: ## start a real five-node Docker Swarm (TCP=1 or TLS=1, APPS=1; needs root and dockerd, installs nothing)
	@lab/lab.sh up $(if $(TLS),--tls,$(if $(TCP),--tcp)) $(if $(APPS),--apps)

lab-down: ## stop the lab and remove all its state
	@lab/lab.sh down

include packaging/targets.mk

clean: ## remove the .build directory
	rm -rf .build
