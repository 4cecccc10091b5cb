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
    # Releases before 0.3.0 had no Go packages.
    - FILE_SAME_GO_PACKAGE
