using Orleans.Concurrency;

namespace Actors.Tallying;

/// <inheritdoc cref="ICertificateIssuerGrain"/>
/// <remarks>It has no state. The primary keys of certificates and barcodes decide between concurrent writers.</remarks>
[Reentrant]
[CampaignPlacement]
[GrainType("certificateissuer")]
internal sealed class CertificateIssuerGrain(
    CertificateStore store,
    BarcodeStore barcodeStore,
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

    public async Task<ImmutableArray<CertificateInfo>> IssueAsync(ImmutableArray<BatchedSave> saves)
    {
        if (await secrets.FindAsync(Slug) is not { } secret)
        {
            return [];
        }

        var rules = (await entryRules.GetAsync(Slug)).GetCurrent();
        if (rules.Event.IsCalledOff)
        {
            return [];
        }

        var candidates = saves.DistinctBy(save => save.Id).Where(IsValid).ToList();
        var baselines = candidates.ToDictionary(save => save.Id, save => save.ImportBaseline);
        var seenBarcodes = new HashSet<BarcodeHash>();
        var pending = new List<NewCertificate>();
        var issued = new List<CertificateInfo>();
        foreach (var slice in candidates.Chunk(SignaturesPerCall))
        {
            var available = await ListAvailableAsync(await ApplySessionsAsync(slice), seenBarcodes);
            foreach (
                var signed in await writer.SignAsync(Slug, available.ConvertAll(save => CreateUnsigned(save, rules)))
            )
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

    private static BarcodeHash[] GetBarcodes(BatchedSave save) =>
        save.Command.Ticket?.Barcodes is { } barcodes ? [.. barcodes.Distinct()] : [];

    private bool IsValid(BatchedSave save) =>
        save.Command.Campaign == Slug
        && save.Command.Expected is null
        && CertificateEdits.Validate(current: null, save.Command) is null
        && GetBarcodes(save).Length <= Barcodes.MaxPerCertificate;

    /// <summary>Leaves out the saves whose session refuses them. Their own grains report the reason.</summary>
    private async Task<BatchedSave[]> ApplySessionsAsync(BatchedSave[] saves)
    {
        var ids = Array.ConvertAll(saves, save => SessionTickets.GetSessionId(save.Command, current: null));
        var found = await sessions.FindManyAsync(Slug, ids, CancellationToken.None);
        var accepted = new List<BatchedSave>();
        foreach (var (save, id) in saves.Zip(ids))
        {
            var session = found.GetValueOrDefault(id ?? Guid.Empty);
            if (SessionTickets.Validate(save.Command, current: null, session) is null)
            {
                accepted.Add(save with { Command = SessionTickets.ApplyTo(save.Command, session) });
            }
        }

        return [.. accepted];
    }

    /// <summary>Returns the saves whose UUID and barcodes are not in use.</summary>
    private async Task<List<BatchedSave>> ListAvailableAsync(BatchedSave[] saves, HashSet<BarcodeHash> seenBarcodes)
    {
        var existing = await store.ListExistingAsync(saves.Select(save => save.Id), CancellationToken.None);
        var missing = saves
            .Where(save => Array.TrueForAll(GetBarcodes(save), seenBarcodes.Add))
            .ExceptBy(existing, save => save.Id)
            .ToList();
        var isTaken = await Task.WhenAll(
            missing.Select(save => barcodeStore.IsAnyTakenAsync(Slug, GetBarcodes(save), except: save.Id))
        );
        return [.. missing.Where((_, index) => !isTaken[index])];
    }

    private CertificateInfo CreateUnsigned(BatchedSave save, EntryRules rules)
    {
        var command = CertificateEdits.TruncateValidity(save.Command);
        command = PassPeriods.ApplyTo(command, current: null, rules, time.GetUtcNow());
        var certificate = CertificateEdits.SetContent(save.Id, current: null, command, time.GetUtcNow());
        certificate = command.Ticket?.ApplyTo(certificate) ?? certificate;
        var barcodes = GetBarcodes(save);
        return certificate with { Revision = 1, Barcodes = barcodes is [] ? null : barcodes };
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
