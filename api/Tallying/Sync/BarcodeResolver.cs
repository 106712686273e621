namespace Actors.Api.Tallying;

/// <summary>Finds the certificates of the barcodes that a reader has scanned, and rate-limits unknown ones.</summary>
internal sealed class BarcodeResolver(CertificateSecrets secrets, BarcodeStore store, GuessLimiter limiter)
{
    /// <summary>
    /// The limit of unknown barcodes, as a multiple of <see cref="LimitsOptions.Misses"/>. A door sees many more wrong
    /// barcodes than a person mistypes, and an offline client uploads them all at once.
    /// </summary>
    private const int MissLimitFactor = 10;

    /// <summary>How many barcodes are looked up together. The rate limit is checked before each chunk.</summary>
    private const int ChunkSize = 20;

    /// <summary>Looks up one barcode. The value of the result is null if the barcode is unknown.</summary>
    public async Task<GuessResult<Guid?>> ResolveAsync(
        ReaderInfo reader,
        string barcode,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var guess = await ResolveChunkAsync(reader, [barcode], http, cancellationToken);
        return new GuessResult<Guid?>(guess.RetryAfter, guess.Value?[0]);
    }

    /// <summary>
    /// Returns the certificate of each barcode, or null for an unknown one. Barcodes that could not be looked up,
    /// because of the rate limit or an outage, are omitted.
    /// </summary>
    public async Task<Dictionary<string, Guid?>> ResolveAllAsync(
        ReaderInfo reader,
        IEnumerable<string> barcodes,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var resolved = new Dictionary<string, Guid?>(StringComparer.Ordinal);
        try
        {
            foreach (var chunk in barcodes.Distinct(StringComparer.Ordinal).Chunk(ChunkSize))
            {
                var guess = await ResolveChunkAsync(reader, chunk, http, cancellationToken);
                if (guess.Value is not { } owners)
                {
                    break;
                }

                foreach (var (barcode, owner) in chunk.Zip(owners))
                {
                    resolved[barcode] = owner;
                }
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            // The client sends the remaining barcodes again. Its other scans may still succeed.
        }

        return resolved;
    }

    private async Task<GuessResult<Guid?[]>> ResolveChunkAsync(
        ReaderInfo reader,
        string[] barcodes,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var secret = (await secrets.FindAsync(reader.Campaign))!;
        var requester = limiter.GetDeviceRequester($"reader {reader.Id:N}", http);
        requester = requester with { MaxFailedAttempts = requester.MaxFailedAttempts * MissLimitFactor };

        // A chunk can contain several failed attempts, so FindOwnersAsync records them itself.
        return await limiter.EvaluateAsync<Guid?[]>(
            TallyGuesses.Barcodes,
            requester,
            target: null,
            FindOwnersAsync,
            isFailedAttempt: static _ => false,
            cancellationToken
        );

        async Task<Guid?[]> FindOwnersAsync()
        {
            var hashes = barcodes.Select(secret.HashBarcode);
            var owners = await Task.WhenAll(
                hashes.Select(hash => store.FindOwnerAsync(reader.Campaign, hash, cancellationToken))
            );
            for (var misses = owners.Count(static owner => owner is null); misses > 0; misses--)
            {
                await limiter.RecordFailureAsync(TallyGuesses.Barcodes, requester, cancellationToken);
            }

            return owners;
        }
    }
}
