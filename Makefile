.DEFAULT_GOAL := help
.PHONY: help lab lab-down lab-test contract contract-fuzz simulate agreement simulate-flaws simulate-nightly deps fuzz
.PHONY: fuzz-parsers test-contract test-release
.PHONY: run demo build casts screenshot test unit lint format golden screens fidelity bench clean

# Color diagnostics are a compiler flag, so without this, piping the output would trigger a full rebuild.
BUILD_FLAGS ?= --no-color-diagnostics
# The commit that --version prints, and its date, which the packages also use.
COMMIT := $(shell git rev-parse --short=12 HEAD 2>/dev/null)$(shell git diff --quiet HEAD 2>/dev/null || echo +)
DATE := $(shell git log -1 --format=%cs 2>/dev/null)
# skep is linked statically, so that it runs on any Linux. A commit builds the same binary in any directory. All products
# share one set of flags, because changing flags triggers a full rebuild.
RELEASE := SKEP_STATIC=1 SKEP_COMMIT=$(COMMIT) SKEP_DATE=$(DATE) swift build -c release -debug-info-format none \
    --static-swift-stdlib -Xcc -ffile-prefix-map=$(CURDIR)=.
SKEP := .build/release/skep
# Options for `make simulate`. SEEDS is a count or a range such as 100..199. SEED runs a single seed.
SEEDS ?= 200
SEED ?=
STEPS ?= 40
# The seeds of the agreement test, which is much slower per seed than the fuzzer.
AGREEMENT_SEEDS ?= 8
FUZZ_SECONDS ?= 600
FUZZER := .build-fuzz/release/ParserFuzzer
CORPUS := .build-fuzz/corpus
# The contract scripts that `make test` runs against a real dockerd. The `leader` script is omitted because it
# waits a long time after a real swarm loses its leader. `make contract` runs all scripts.
STEADY := chapter12,chapter13,chapter14,errors,logs,nodes,objects,progress,quorum,sdk,services,swarm
# The time limit for those scripts, in minutes. Scripts that have not run by then are reported.
CONTRACT_MINUTES ?= 15
# Suites that use sockets, terminals, processes and timeouts run a few tests at a time. They would time out if
# they ran all at once or alongside the thousands of CPU-bound tests.
TIMED := ^(CLI|ConsoleLoop|Curses|EndToEnd|EngineClient|EngineServer|Hosting|Journey|LocalReplicas|NodeAccess|PortBalancing|Program|TLS|Terminal)
FEW := --experimental-maximum-parallelization-width 8
# Suites that change a real swarm or engine run serially, because they wait for its containers.
REAL_SWARM := ContractTests.(LocalReplica|RealSwarm|RegistryTests)
# Suites that need Docker, root or tmux.
SYSTEM := ^(Contract|EndToEnd|Lab)Tests
# Kills a suite that hangs, so that the run fails instead of blocking.
BOUNDED := timeout --foreground -k 10 2400
# Runs the built tests during another build. `swift test` would wait for that build's lock on .build.
# See Documentation/CommandlineDebugging.md in swiftlang/swift-testing.
TEST_PROGRAM := .build/debug/skepPackageTests.xctest --testing-library swift-testing

help: ## list the targets
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 12

deps: ## install missing system packages with apt
	@missing=""; \
	[ -e /usr/include/ncurses.h ] || missing="$$missing libncurses-dev"; \
	[ -e /usr/include/sqlite3.h ] || missing="$$missing libsqlite3-dev"; \
	[ -e /usr/include/yaml.h ] || missing="$$missing libyaml-dev"; \
	[ -e /usr/include/openssl/evp.h ] || missing="$$missing libssl-dev"; \
	for tool in git $(TOOLS); do command -v $$tool >/dev/null || missing="$$missing $$tool"; done; \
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
	$(RELEASE) --product skep $(BUILD_FLAGS)

run: build ## run the console on the simulated demo cluster
	@$(SKEP) demo

demo: run ## alias for run

test lab-test: TOOLS := tmux curl

test: deps lint ## run lint, the test suites except LabTests, a release build and simulate
	swift build --build-tests $(BUILD_FLAGS)
	$(BOUNDED) swift test --skip-build --skip 'ContractTests|LabTests' --skip '$(TIMED)' $(BUILD_FLAGS)
	$(BOUNDED) swift test --skip-build --filter '$(TIMED)' $(FEW) $(BUILD_FLAGS)
	$(MAKE) -j2 test-contract test-release
	$(MAKE) simulate
	$(SKEP) --version

# The contract tests mostly wait for Docker, so `make test` runs these two steps at the same time.
test-contract:
	SKEP_CONTRACT_SCRIPTS=$(STEADY) SKEP_CONTRACT_MINUTES=$(CONTRACT_MINUTES) \
	    $(BOUNDED) $(TEST_PROGRAM) --filter ContractTests --skip '$(REAL_SWARM)'
	$(BOUNDED) $(TEST_PROGRAM) --no-parallel --filter '$(REAL_SWARM)'

# Code that compiles in debug mode can fail to optimize. The low priority keeps the tests from timing out.
test-release:
	nice -n 19 env $(RELEASE) --product skep $(BUILD_FLAGS)
	nice -n 19 env $(RELEASE) --product skep-simulate $(BUILD_FLAGS)

fuzz: simulate ## alias for simulate

simulate: deps ## fuzz simulated clusters, then run agreement (SEEDS=200 or 100..199, SEED=123, STEPS=40)
	$(RELEASE) --product skep-simulate $(BUILD_FLAGS)
	@.build/release/skep-simulate --steps $(STEPS) \
	    $(if $(SEED),--seed $(SEED) --trace,--seeds $(SEEDS))
	$(if $(SEED),,$(MAKE) agreement)

agreement: build ## compare dialogs, dry runs and exit codes with the outcomes (AGREEMENT_SEEDS=8, SEED=123)
	$(RELEASE) --product skep-simulate $(BUILD_FLAGS)
	@.build/release/skep-simulate --agreement $(SKEP) \
	    $(if $(SEED),--seed $(SEED) --trace,--seeds $(AGREEMENT_SEEDS))

simulate-flaws: deps ## plant known bugs and print the number of seeds needed to find each
	$(RELEASE) --product skep-simulate $(BUILD_FLAGS)
	@.build/release/skep-simulate --steps $(STEPS) --seeds $(SEEDS) --flaws

simulate-nightly: ## run simulate with 10,000 seeds
	$(MAKE) simulate SEEDS=10000

fuzz-parsers: deps ## fuzz the parsers with libFuzzer (PARSERS="stack env", default all; FUZZ_SECONDS=600 for each)
	SKEP_LIBFUZZER=1 swift build -c release --scratch-path .build-fuzz --product ParserFuzzer --sanitize fuzzer \
	    -Xswiftc -enable-testing $(BUILD_FLAGS)
	@$(MAKE) --keep-going --no-print-directory $$(printf 'fuzz-parser-%s ' $(or $(PARSERS),$$($(FUZZER))))

# Swift's own crash handler is disabled, because it would keep libFuzzer from saving the input.
fuzz-parser-%:
	@mkdir -p $(CORPUS)/$*
	@SKEP_PARSER=$* SKEP_CORPUS=$(CORPUS)/$* SWIFT_BACKTRACE=enable=no $(FUZZER) $(CORPUS)/$* \
	    -max_total_time=$(FUZZ_SECONDS) -timeout=10 -rss_limit_mb=2048 -dict=Tests/ParserTests/limits.dict \
	    -artifact_prefix=$(CORPUS)/$*- > $(CORPUS)/$*.log 2>&1 || { echo "$*: failed, see $(CORPUS)/$*.log"; exit 1; }
	@echo "$*: $$(tail -n 1 $(CORPUS)/$*.log)"

unit: deps ## run the tests that need no Docker, root or tmux (SUITE=Scheduling for one suite, FILTER=regex for some tests)
ifdef SUITE
	SKEP_TESTS=$(SUITE) swift test $(if $(FILTER),--filter '$(FILTER)') $(FEW) $(BUILD_FLAGS)
else
	swift build --build-tests $(BUILD_FLAGS)
	swift test --skip-build --skip '$(SYSTEM)' --skip '$(TIMED)' $(BUILD_FLAGS)
	swift test --skip-build --skip '$(SYSTEM)' --filter '$(TIMED)' $(FEW) $(BUILD_FLAGS)
endif

lab-test: deps ## test the console and the operations on real five-node swarms (needs root and docker.io)
	swift test --filter LabTests $(BUILD_FLAGS)

contract: deps ## compare skep's responses to docker commands with a real dockerd's (needs root and docker.io)
	swift test --filter ContractTests $(BUILD_FLAGS)

contract-fuzz: build ## fuzz the API server with requests from docs/dev/openapi.yaml (SEED=1; needs access to PyPI)
	Tests/contract-fuzz.sh $(SKEP) 25 $(or $(SEED),1)

lint: ## check the formatting of the Swift sources
	swift format lint --strict --recursive --parallel Sources Tests Tools Package.swift

format: ## format the Swift sources
	swift format --in-place --recursive --parallel Sources Tests Tools Package.swift

golden: deps ## regenerate the golden screens and theme cards, and list the changed files
	SKEP_GOLDEN=write SKEP_WRITE_GOLDENS=1 swift test --filter 'ConsoleTests|ThemingTests' $(BUILD_FLAGS) || true
	git diff --stat -- Tests

screens: deps ## compare the golden screens with the last commit, side by side in .build/screens.html
	@swift run $(BUILD_FLAGS) ScreenReview

fidelity: deps ## regenerate the table of rules and their tests in docs/dev/fidelity.md
	SKEP_WRITE_FIDELITY=1 swift test --filter FidelityTests $(BUILD_FLAGS)
	git diff --stat -- docs

bench: build ## run the benchmarks of docs/dev/performance.md and print "name value unit" lines
	$(RELEASE) --product skep-bench $(BUILD_FLAGS)
	@.build/release/skep-bench $(SKEP)

casts: build ## play Journeys/*.journey and record them as asciicasts in .build/casts
	swift build --product skep-casts $(BUILD_FLAGS)
	@.build/debug/skep-casts --binary $(SKEP) Journeys/*.journey

screenshot: build ## regenerate the README's picture from the real program
	swift build --product skep-casts $(BUILD_FLAGS)
	@.build/debug/skep-casts --binary $(SKEP) --svg --output docs/images docs/images/*.journey

lab: ## start a real five-node Docker Swarm (TCP=1 or TLS=1; needs root and dockerd, installs nothing)
	@lab/lab.sh up $(if $(TLS),--tls,$(if $(TCP),--tcp))

lab-down: ## stop the lab and remove all its state
	@lab/lab.sh down

include packaging/targets.mk

clean: ## remove the .build directory
	rm -rf .build
