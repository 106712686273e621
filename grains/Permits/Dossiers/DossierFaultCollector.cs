namespace Actors.Permits;

/// <summary>
/// Collects the faults (missing or invalid data) found while a dossier is parsed. Keeps at most 20, without duplicates,
/// each as a <see cref="CodedText"/>.
/// </summary>
internal sealed class DossierFaultCollector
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
