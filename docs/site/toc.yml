- name: Overview
  href: ../../README.md
- name: Specifications
  href: ../specifications.md
- name: Documentation
  href: ../
  homepage: ../tutorial.md
- name: Changelog
  href: ../../CHANGELOG.md
