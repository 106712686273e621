namespace Actors.Tallying.Sources;

/// <summary>Collects the certificates for a plan, in the least memory that the planner can work with.</summary>
internal sealed class LoadedTickets
{
    private const int MaxSharedValues = 20_000;

    private readonly Dictionary<Guid, (long Change, CertificateInfo Certificate)> _certificates = [];
    private readonly Dictionary<Guid, byte[]> _baselines = [];
    private readonly HashSet<Guid> _walkIns = [];
    private readonly HashSet<string> _texts = new(StringComparer.Ordinal);
    private readonly HashSet<TextPair> _pairs = [];

    public int Count => _certificates.Count;

    public bool Contains(Guid certificate) => _certificates.ContainsKey(certificate);

    /// <remarks>A certificate that changes between two pages is read twice, and its later version counts.</remarks>
    public async Task AddAsync(IAsyncEnumerable<ImportedCertificate> rows)
    {
        await foreach (var row in rows)
        {
            var id = row.Certificate.Id;
            _certificates[id] = (row.Change, Compact(row.Certificate));
            if (row.Baseline is not null)
            {
                _baselines[id] = Encoding.UTF8.GetBytes(row.Baseline);
            }

            if (row.IsWalkIn)
            {
                _walkIns.Add(id);
            }
        }
    }

    public EventTickets ApplyTo(EventTickets known)
    {
        _baselines.TrimExcess();
        return known with
        {
            Tickets = [.. _certificates.Values.OrderBy(row => row.Change).Select(row => row.Certificate)],
            Baselines = _baselines,
            WalkIns = _walkIns,
        };
    }

    /// <summary>Returns an equal value that was seen recently. Frequent values soon return after a reset.</summary>
    private static T Share<T>(HashSet<T> seen, T value)
    {
        if (seen.TryGetValue(value, out var shared))
        {
            return shared;
        }

        if (seen.Count == MaxSharedValues)
        {
            seen.Clear();
        }

        seen.Add(value);
        return value;
    }

    /// <summary>No rule reads the QR code, which is the largest part of most tickets.</summary>
    private CertificateInfo Compact(CertificateInfo certificate) =>
        certificate with
        {
            Campaign = Share(_texts, certificate.Campaign),
            Type = certificate.Type is { } type ? Share(_texts, type) : null,
            Data = ImmutableArray.CreateRange(certificate.Data, SharePair),
            Metadata = ImmutableArray.CreateRange(certificate.Metadata, SharePair),
            QrText = "",
        };

    private TextPair SharePair(TextPair pair) => Share(_pairs, pair with { Key = Share(_texts, pair.Key) });
}
