version: 2

updates:
  - package-ecosystem: nuget
    directory: /tests
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      orleans:
        patterns: ["Microsoft.Orleans.*"]
      skia:
        patterns: ["SkiaSharp*", "HarfBuzzSharp*"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # The reasons are in Directory.Packages.props.
      - dependency-name: PDFsharp
        versions: [">= 6.5"]
      - dependency-name: JsonSchema.Net
        versions: [">= 9"]
      # These follow the target framework.
      - dependency-name: "Microsoft.AspNetCore.*"
        update-types: ["version-update:semver-major"]
      - dependency-name: Microsoft.Data.Sqlite
        update-types: ["version-update:semver-major"]
      - dependency-name: "System.*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: npm
    directories: [/web, /tests/node, /deploy/notices]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      npm:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # It follows "engines".
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
