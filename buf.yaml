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
  except:
    # The releases had no Go packages.
    - FILE_SAME_GO_PACKAGE
