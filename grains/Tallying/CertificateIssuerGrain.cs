using Orleans.Concurrency;

namespace Actors.Tallying;

/// <inheritdoc cref="ICertificateIssuerGrain"/>
/// <remarks>It has no state. The primary keys of certificates and barcodes decide between concurrent writers.</remarks>
[Reentrant]
[CampaignPlacement]
[GrainType("certificateissuer")]
internal sealed class CertificateIssuerGrain(
    CertificateStore store,
    EventSessionStore sessions,
    CertificateWriter writer,
    CertificateSecrets secrets,
    EntryRulesCache entryRules,
    BulkWriteSize writeSize,
    TimeProvider time
) : Grain, ICertificateIssuerGrain
{
    /// <summary>Signing occupies the campaign's grain, which also reserves places for scans.</summary>
    private const int SignaturesPerCall = 100;

    private string Slug => this.GetId();

    public async Task<ImmutableArray<CertificateInfo>> IssueAsync(ImmutableArray<NewTicket> tickets)
    {
        if (await secrets.FindAsync(Slug) is not { } secret)
        {
            return [];
        }

        var rules = (await entryRules.GetAsync(Slug)).GetCurrent();
        var candidates = tickets.DistinctBy(ticket => ticket.Id).ToList();
        var baselines = candidates.ToDictionary(ticket => ticket.Id, ticket => ticket.ImportBaseline);
        var seenBarcodes = new HashSet<BarcodeHash>();
        var pending = new List<NewCertificate>();
        var issued = new List<CertificateInfo>();
        foreach (var slice in candidates.Chunk(SignaturesPerCall))
        {
            var available = await ListAvailableAsync(await DecideAsync(slice, rules), seenBarcodes);
            foreach (var signed in await writer.SignAsync(Slug, available))
            {
                pending.Add(new(signed, secret.GetShortCode(signed.Id), baselines[signed.Id]));
            }

            if (pending.Count >= writeSize.Current)
            {
                issued.AddRange(await StoreAsync(pending));
                pending.Clear();
            }
        }

        issued.AddRange(await StoreAsync(pending));
        return [.. issued];
    }

    /// <summary>Returns the unsigned certificates. The grain of a rejected one reports the reason.</summary>
    private async Task<List<CertificateInfo>> DecideAsync(NewTicket[] tickets, EntryRules rules)
    {
        var sessionIds = Array.ConvertAll(tickets, ticket => ticket.Details.MergeSession(current: null));
        var found = await sessions.FindManyAsync(Slug, sessionIds, CancellationToken.None);
        var accepted = new List<CertificateInfo>();
        foreach (var (ticket, sessionId) in tickets.Zip(sessionIds))
        {
            var blank = CertificateEdits.CreateBlank(ticket.Id, Slug, ticket.OpeningEntries);
            var session = found.GetValueOrDefault(sessionId ?? Guid.Empty);
            if (
                CertificateEdits.Decide(blank, ticket.Details, session, rules, time.GetUtcNow()).Certificate is { } next
            )
            {
                accepted.Add(next with { Revision = 1 });
            }
        }

        return accepted;
    }

    /// <summary>Returns the certificates whose UUID and barcodes are not in use.</summary>
    private async Task<List<CertificateInfo>> ListAvailableAsync(
        List<CertificateInfo> certificates,
        HashSet<BarcodeHash> seenBarcodes
    )
    {
        var existing = await store.ListExistingAsync(certificates.Select(added => added.Id), CancellationToken.None);
        var missing = certificates
            .Where(added => Array.TrueForAll(added.Barcodes ?? [], seenBarcodes.Add))
            .ExceptBy(existing, added => added.Id)
            .ToList();
        var isTaken = await Task.WhenAll(missing.Select(writer.IsAnyBarcodeTakenAsync));
        return [.. missing.Where((_, index) => !isTaken[index])];
    }

    private async Task<List<CertificateInfo>> StoreAsync(List<NewCertificate> certificates)
    {
        if (certificates.Count == 0 || (await entryRules.GetAsync(Slug)).IsClosed)
        {
            return [];
        }

        var barcodes = certificates.SelectMany(row => row.Certificate.Barcodes ?? []).ToArray();
        var concernsReaders = await writer.IsAnyFirstOfKindAsync(Slug, barcodes);
        try
        {
            var stored = await store.AddAsync(certificates);
            if (concernsReaders)
            {
                writer.NotifyReaders(Slug);
            }

            return stored;
        }
        catch (RowRefusedException)
        {
            // A concurrent save has taken a barcode. The certificates' own grains find out which one.
            return [];
        }
    }
}
