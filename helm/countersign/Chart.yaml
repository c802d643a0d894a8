apiVersion: v2
name: countersign
description: One medical record per patient, kept by organizations that need not trust each other.
type: application
version: 0.6.0-SNAPSHOT
appVersion: 0.6.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
