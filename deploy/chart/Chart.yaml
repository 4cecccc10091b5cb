apiVersion: v2
name: usher
description: Invites people into organisations, and signs them in to the platform's applications
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0"
