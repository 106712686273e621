namespace Actors.Api.Tallying.Doors;

/// <summary>Finds the certificates of the barcodes that a reader has scanned, and rate-limits unknown ones.</summary>
internal sealed class BarcodeResolver(
    CertificateSecrets secrets,
    BarcodeStore store,
    GuessLimiter limiter,
    ShopCatchUp shop
)
{
    /// <summary>
    /// The limit of unknown barcodes, as a multiple of <see cref="LimitsOptions.Misses"/>. A door sees many more wrong
    /// barcodes than a person mistypes, and an offline client uploads them all at once.
    /// </summary>
    private const int MissLimitFactor = 10;

    /// <summary>How many barcodes are looked up together. The rate limit is checked before each chunk.</summary>
    private const int ChunkSize = 20;

    /// <summary>Looks up one barcode. The value of the result is null if the barcode is unknown.</summary>
    /// <param name="mayWait">Whether to wait for the campaign's shop if the barcode is unknown.</param>
    public async Task<GuessResult<Guid?>> ResolveAsync(
        ReaderInfo reader,
        string barcode,
        bool mayWait,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var guess = await ResolveChunkAsync(reader, [barcode], mayWait, http, cancellationToken);
        return new GuessResult<Guid?>(guess.RetryAfter, guess.Value?[0]);
    }

    /// <summary>
    /// Returns the certificate of each barcode, or null for an unknown one. Barcodes that could not be looked up,
    /// because of the rate limit or an outage, are omitted.
    /// </summary>
    /// <param name="mayWait">Whether to wait for the campaign's shop if all the barcodes are unknown.</param>
    public async Task<Dictionary<string, Guid?>> ResolveAllAsync(
        ReaderInfo reader,
        IEnumerable<string> barcodes,
        bool mayWait,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var resolved = new Dictionary<string, Guid?>(StringComparer.Ordinal);
        try
        {
            foreach (var chunk in barcodes.Distinct(StringComparer.Ordinal).Chunk(ChunkSize))
            {
                var guess = await ResolveChunkAsync(reader, chunk, mayWait, http, cancellationToken);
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
        bool mayWait,
        HttpContext http,
        CancellationToken cancellationToken
    )
    {
        var secret = (await secrets.FindAsync(reader.Campaign))!;
        var requester = limiter.GetDeviceRequester($"reader {reader.Id:N}", http);
        requester = requester with { MaxFailedAttempts = requester.MaxFailedAttempts * MissLimitFactor };

        var hashes = Array.ConvertAll(barcodes, secret.HashBarcode);

        // A chunk can contain several failed attempts, so they are recorded here.
        var guess = await limiter.EvaluateAsync<BarcodeMatch[]>(
            TallyGuesses.Barcodes,
            requester,
            target: null,
            FindAndCountAsync,
            isFailedAttempt: static _ => false,
            cancellationToken
        );
        if (guess.Value is not { } matches)
        {
            return new(guess.RetryAfter, null);
        }

        if (WaitsForShop(matches))
        {
            // Wait outside the limiter, where the reader's other lookups would queue. Hanging up must not hide a miss.
            var isCountedLater = IsCountedLater(matches);
            if (await shop.WaitAsync(reader.Campaign))
            {
                matches = await FindAsync(CancellationToken.None);
            }

            if (isCountedLater)
            {
                await CountMissesAsync(matches, CancellationToken.None);
            }
        }
        else if (Array.Exists(matches, static match => match.MayBeInShop))
        {
            shop.Start(reader.Campaign);
        }

        return new(RetryAfter: null, Array.ConvertAll(matches, static match => match.Owner));

        bool WaitsForShop(BarcodeMatch[] found) =>
            mayWait && Array.TrueForAll(found, static match => match.MayBeInShop);

        // A ticket that was just sold is no wrong guess. Short codes count at once, or a burst would pass the limit.
        bool IsCountedLater(BarcodeMatch[] found) =>
            WaitsForShop(found) && !Array.Exists(hashes, static hash => hash.IsGuessable);

        Task<BarcodeMatch[]> FindAsync(CancellationToken cancel) =>
            Task.WhenAll(hashes.Select(hash => store.FindAsync(reader.Campaign, hash, cancel)));

        async Task<BarcodeMatch[]> FindAndCountAsync()
        {
            var found = await FindAsync(cancellationToken);
            if (!IsCountedLater(found))
            {
                await CountMissesAsync(found, cancellationToken);
            }

            return found;
        }

        async Task CountMissesAsync(BarcodeMatch[] found, CancellationToken cancel)
        {
            for (var misses = found.Count(static match => match.Owner is null); misses > 0; misses--)
            {
                await limiter.RecordFailureAsync(TallyGuesses.Barcodes, requester, cancel);
            }
        }
    }
}
