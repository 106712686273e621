namespace Actors.Api.Tallying.Sources;

/// <summary>Saves many certificates of one campaign: new ones in bulk, and the others through their grains.</summary>
internal static class CertificateBatchWriter
{
    /// <summary>Bounds the size of a grain call. Ordinary rows reach <see cref="BulkWriteSize.Large"/> first.</summary>
    public const int MaxTextLength = 4_000_000;

    public static int GetTextLength(BatchedSave save) =>
        save.Command.Data.Concat(save.Command.Metadata).Sum(pair => pair.Key.Length + pair.Value.Length);

    /// <summary>Returns a result for each save. Saves of the same certificate are applied in order.</summary>
    public static async Task<BatchedSaveResult[]> SaveAsync(
        IGrainFactory grains,
        IReadOnlyList<BatchedSave> saves,
        CancellationToken cancellationToken
    )
    {
        var issued = new Dictionary<Guid, CertificateInfo>();
        foreach (
            var call in SplitByLength(saves.DistinctBy(save => save.Id).Where(save => save.Command.Expected is null))
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            var issuer = grains.GetCertificateIssuerGrain(call[0].Command.Campaign);
            foreach (var certificate in await issuer.IssueAsync(call))
            {
                issued.Add(certificate.Id, certificate);
            }
        }

        var results = new BatchedSaveResult[saves.Count];
        var remaining = new List<int>();
        foreach (var (index, save) in saves.Index())
        {
            if (issued.Remove(save.Id, out var certificate))
            {
                results[index] = new(new(SaveCertificateStatus.Saved, certificate), IsIssued: true);
            }
            else
            {
                remaining.Add(index);
            }
        }

        await FanOut.ForEachByKeyAsync(
            remaining.ToAsyncEnumerable(),
            index => saves[index].Id,
            FanOut.DefaultLimit,
            async index => results[index] = await SaveOneAsync(grains, saves[index]),
            cancellationToken
        );
        return results;
    }

    private static async Task<BatchedSaveResult> SaveOneAsync(IGrainFactory grains, BatchedSave save)
    {
        CampaignHint.Set(save.Id, save.Command.Campaign);
        return new(await grains.GetCertificateGrain(save.Id).SaveAsync(save.Command), IsIssued: false);
    }

    private static IEnumerable<ImmutableArray<BatchedSave>> SplitByLength(IEnumerable<BatchedSave> saves)
    {
        var call = ImmutableArray.CreateBuilder<BatchedSave>();
        var length = 0;
        foreach (var save in saves)
        {
            call.Add(save);
            length += GetTextLength(save);
            if (length >= MaxTextLength)
            {
                yield return call.DrainToImmutable();
                length = 0;
            }
        }

        if (call.Count > 0)
        {
            yield return call.DrainToImmutable();
        }
    }
}

/// <summary>The result of a <see cref="BatchedSave"/>.</summary>
/// <param name="IsIssued">Whether the certificate was created in bulk, which also stores its import baseline.</param>
internal sealed record BatchedSaveResult(SaveCertificateOutcome Outcome, bool IsIssued);
