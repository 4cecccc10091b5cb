version: v2
modules:
  - path: proto
lint:
  use:
    - STANDARD
  ignore:
    # Google's file, unchanged.
    - proto/google
breaking:
  use:
    - FILE
