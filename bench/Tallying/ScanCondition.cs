namespace Actors.Bench.Tallying;

/// <summary>What else the page is doing when a scan is measured. <see cref="StadiumScripts"/> uses the names.</summary>
internal enum ScanCondition
{
    AtRest,
    Search,
    Roll,
    Log,
    Snapshot,
}
