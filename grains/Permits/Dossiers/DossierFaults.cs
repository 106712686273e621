namespace Actors.Permits;

/// <summary>
/// Collects the faults of a dossier: French descriptions of missing or invalid data. Keeps at most 20, without
/// duplicates.
/// </summary>
internal sealed class DossierFaults
{
    private const int MaxCount = 20;
    private const int MaxLength = 200;
    private readonly List<string> _faults = [];

    public void Add(string fault)
    {
        var text = fault.Length <= MaxLength ? fault : fault[..MaxLength] + "…";
        if (_faults.Count < MaxCount && !_faults.Contains(text))
        {
            _faults.Add(text);
        }
    }

    public ImmutableArray<string> ToImmutable() => [.. _faults];
}
