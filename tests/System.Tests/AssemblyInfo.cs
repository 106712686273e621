using Actors.SystemTests.Upgrades;

[assembly: LongestTests(nameof(UpgradeTests))]
