# One pod with `usher up`: database, broker, cache and mailbox are inside, on a volume.
# docs/setup/kubernetes.md says how to open the pages. They are reachable only through `kubectl port-forward`,
# whose requests are local, and so can read every user's links in the mailbox without a sign-in.
trial:
  enabled: true
