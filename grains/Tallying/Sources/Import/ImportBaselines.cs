using System.Buffers;

namespace Actors.Tallying.Sources;

/// <summary>
/// What the last import read for each ticket of a campaign. Comparing it with a new file and with the ticket shows
/// which of the two has changed. Only keyed hashes are kept, so a baseline is not a copy of the attendee's data.
/// </summary>
public sealed class ImportBaselines
{
    private const string IdentityKey = ImportBaselineStore.IdentityKey;

    private readonly CertificateSecret _secret;
    private readonly IReadOnlyList<CertificateInfo> _tickets;
    private readonly IReadOnlyDictionary<Guid, byte[]> _stored;
    private readonly TicketLookups? _lookups;
    private readonly Dictionary<Guid, byte[]> _inherited = [];
    private readonly Dictionary<string, string> _sharedHashes = new(StringComparer.Ordinal);
    private Dictionary<string, Guid>? _certificatesByIdentity;

    internal ImportBaselines(EventTickets known)
    {
        _secret = known.Secret;
        _stored = known.Baselines;
        _tickets = known.Tickets;
        _lookups = known.Lookups;

        // The replacement of a lost ticket continues its history.
        foreach (var chain in new TicketChains(known.Tickets).All)
        {
            byte[]? latest = null;
            foreach (var certificate in chain)
            {
                if (_stored.TryGetValue(certificate.Id, out var own))
                {
                    latest = certificate.Erased ? null : own;
                }
                else if (latest is not null)
                {
                    _inherited[certificate.Id] = latest;
                }
            }
        }
    }

    private string NoTypeHash => field ??= Hash(ImportedValue.TypeKey, "");

    internal string HashIdentity(string identity)
    {
        var hash = Hash(IdentityKey, identity);
        _lookups?.Identities.Add(hash);
        return hash;
    }

    internal string HashIdentity(PlannedRow row) => HashIdentity(row.Identity);

    /// <summary>Returns the hash that a row would have had in a file without ticket numbers and barcodes.</summary>
    internal string HashNameAndEmail(PlannedRow row) =>
        HashIdentity(row.Incoming.AddSession((row.Key with { TicketNumber = "" }).Identity));

    /// <summary>Returns the hashed identity of a ticket's row in the last import, or null.</summary>
    internal string? FindIdentity(Guid certificate) => ReadValue(certificate, IdentityKey);

    /// <summary>Returns whether a ticket's row was cancelled or on hold in the last import.</summary>
    internal bool WasWithdrawn(Guid certificate) => ReadValue(certificate, ImportedValue.BlockedKey) is not null;

    /// <summary>Returns the hash by which a resumed import is recognised.</summary>
    internal string HashFile(IEnumerable<PlannedRow> rows) =>
        _secret.HashImportedLines(rows.DistinctBy(row => row.Line).SelectMany(row => row.Result.Source.Cells));

    internal string HashType(PlannedRow row) => Hash(ImportedValue.TypeKey, row.Type?.Id ?? "");

    /// <summary>Returns how an identity was last imported, or null if it never was.</summary>
    internal LastRow? FindLastRow(string identity)
    {
        _certificatesByIdentity ??= IndexByIdentity();
        return _certificatesByIdentity.TryGetValue(HashIdentity(identity), out var certificate)
            ? new(ReadValue(certificate, ImportedValue.TypeKey) ?? NoTypeHash, IsValid: !WasWithdrawn(certificate))
            : null;
    }

    /// <summary>Frees the index of <see cref="FindLastRow"/>, which builds it again if necessary.</summary>
    internal void ReleaseIndex() => _certificatesByIdentity = null;

    /// <summary>Returns the values that a row and its ticket disagree about, by where they have changed.</summary>
    /// <remarks>
    /// A transfer takes all personal values from the file, so they are left out. So is a move that the user chose.
    /// </remarks>
    internal ILookup<ChangeOrigin, ImportedValue> Compare(PlannedRow row)
    {
        var baseline = new TicketBaseline(this, row.CertificateId);
        return row.ListValues()
            .Where(value => value.InFile != value.Current && !(row.IsTransfer && value.DescribesPerson))
            .Where(value => !(value.Key == ImportedValue.SessionKey && row.Evidence is MatchEvidence.Answer))
            .ToLookup(value => ThreeWayComparison.FindOrigin(baseline, value.Key, GetSavedValue(value), value.InFile));

        string GetSavedValue(ImportedValue value) =>
            value.Key == ImportedValue.EndKey && PassEndRules.ReplacesPeriod(row) ? "" : value.Current;
    }

    /// <summary>Returns the baselines to store after rows have been imported, where they have changed.</summary>
    /// <remarks>An edited export is a change by staff, so the original list keeps its baseline.</remarks>
    public Dictionary<Guid, string> GetChanges(IEnumerable<PlannedRow> rows)
    {
        var changes = new Dictionary<Guid, string>();
        var buffer = new ArrayBufferWriter<byte>();
        using var writer = new Utf8JsonWriter(buffer);
        foreach (var row in rows.Where(row => row.Incoming.ExportedTicket is null))
        {
            var baseline = Read(row.CertificateId);
            baseline[IdentityKey] = HashIdentity(row);

            // If a valid ticket is withdrawn again later, that is news, even if staff once unblocked it.
            baseline.Remove(ImportedValue.BlockedKey);

            // Empty cells are recorded too, so that a value which staff fill in later is known to be theirs.
            foreach (var value in new RowMerge(row).ListStatedValues())
            {
                baseline[value.Key] = Hash(value);
            }

            var json = ToJson(baseline, writer, buffer);
            if (!json.SequenceEqual(_stored.GetValueOrDefault(row.CertificateId).AsSpan()))
            {
                changes[row.CertificateId] = Encoding.UTF8.GetString(json);
            }
        }

        return changes;
    }

    /// <summary>Sorts the keys, so that equal baselines have equal texts.</summary>
    private static ReadOnlySpan<byte> ToJson(
        Dictionary<string, string> baseline,
        Utf8JsonWriter writer,
        ArrayBufferWriter<byte> buffer
    )
    {
        var keys = baseline.Keys.ToArray();
        Array.Sort(keys, StringComparer.Ordinal);
        buffer.ResetWrittenCount();
        writer.Reset();
        writer.WriteStartObject();
        foreach (var key in keys)
        {
            writer.WriteString(key, baseline[key]);
        }

        writer.WriteEndObject();
        writer.Flush();
        return buffer.WrittenSpan;
    }

    private Dictionary<string, Guid> IndexByIdentity()
    {
        // A replaced certificate keeps the baseline that it had then, so its replacement must come first.
        var certificates = new Dictionary<string, Guid>(_stored.Count, StringComparer.Ordinal);
        foreach (var ticket in _tickets.OrderBy(ticket => ticket.Revoked))
        {
            if (FindIdentity(ticket.Id) is { } identity)
            {
                certificates.TryAdd(identity, ticket.Id);
            }
        }

        return certificates;
    }

    private byte[]? FindJson(Guid certificate) =>
        _stored.GetValueOrDefault(certificate) ?? _inherited.GetValueOrDefault(certificate);

    private Dictionary<string, string> Read(Guid certificate) =>
        FindJson(certificate) is { } json ? JsonSerializer.Deserialize<Dictionary<string, string>>(json)! : [];

    /// <summary>Reads one value without the others, because matching asks this of every ticket.</summary>
    private string? ReadValue(Guid certificate, string key)
    {
        if (FindJson(certificate) is not { } json)
        {
            return null;
        }

        var reader = new Utf8JsonReader(json);
        while (reader.Read())
        {
            if (reader.TokenType is JsonTokenType.PropertyName && reader.ValueTextEquals(key))
            {
                reader.Read();
                return reader.GetString();
            }
        }

        return null;
    }

    private string Hash(string key, string value) => _secret.HashImportedValue($"{key}\n{value}");

    /// <summary>Hashes a value of the file. Those that many rows share are hashed only once.</summary>
    private string Hash(ImportedValue value)
    {
        var isShared = value.Key is ImportedValue.TypeKey or ImportedValue.CategoryKey or ImportedValue.SessionKey;
        if (!isShared && value.InFile.Length > 0)
        {
            return Hash(value.Key, value.InFile);
        }

        var text = $"{value.Key}\n{value.InFile}";
        if (!_sharedHashes.TryGetValue(text, out var hash))
        {
            hash = Hash(value.Key, value.InFile);
            _sharedHashes.Add(text, hash);
        }

        return hash;
    }

    internal sealed record LastRow(string TypeHash, bool IsValid);

    /// <summary>Parses the stored form only when asked, because most rows agree with their ticket.</summary>
    private sealed class TicketBaseline(ImportBaselines all, Guid certificate) : IBaseline<string>
    {
        private Dictionary<string, string> Hashes => field ??= all.Read(certificate);

        public bool Knows(string field) => Hashes.ContainsKey(field);

        public bool Has(string field, string value) => Hashes.GetValueOrDefault(field) == all.Hash(field, value);
    }
}
