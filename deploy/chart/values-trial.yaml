# One pod with `usher up`: database, broker, cache and mailbox are inside, on a volume.
# docs/setup/kubernetes.md says how to open the pages. They are reachable only through `kubectl port-forward`,
# because the mailbox shows every user's links.
trial:
  enabled: true
