// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let timecheck = [
        "stacks/timecheck/timecheck.yml": ###"""
# Logs the time every few seconds.
version: "3.7"

services:
  timecheck:
    image: diamol/ch12-timecheck:1.0
    deploy:
      replicas: 1
"""###,
        "stacks/timecheck/v2.yml": ###"""
# The next version of timecheck.yml. Deploy it over the first to see a rolling update.
version: "3.7"

services:
  timecheck:
    image: diamol/ch12-timecheck:2.0
    deploy:
      replicas: 1
"""###,
    ]
}
