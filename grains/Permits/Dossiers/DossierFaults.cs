namespace Actors.Permits;

/// <summary>
/// Collects the faults of a dossier, each as a <see cref="CodedText"/>. Keeps at most 20, without duplicates.
/// </summary>
internal sealed class DossierFaults
{
    private const int MaxCount = 20;
    private readonly List<string> _faults = [];

    public void Add(DossierFault fault, params string[] values)
    {
        if (_faults.Count >= MaxCount)
        {
            return;
        }

        var text = CodedText.Encode(fault, values);
        if (!_faults.Contains(text))
        {
            _faults.Add(text);
        }
    }

    public ImmutableArray<string> ToImmutable() => [.. _faults];
}
