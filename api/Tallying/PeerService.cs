namespace Actors.Api.Tallying;

/// <summary>The server's part in links between phones (ADR 36): it signs passes, carries link codes, and takes relayed scans.</summary>
internal sealed class PeerService(
    IGrainFactory grains,
    CertificateSecrets secrets,
    CampaignStore store,
    TallySync sync,
    IOptions<TallyingOptions> options,
    TimeProvider time
)
{
    private const int MaxCodeLength = 600;

    /// <summary>The reader, when it may tally now, or why it may not.</summary>
    public async Task<(ReaderInfo? Reader, Problem? Problem)> OpenAsync(HttpContext http, string? uuid)
    {
        var (reader, problem) = await grains.OpenReaderAsync(uuid, time);
        if (reader is not null)
        {
            BodyLease.ChargeToReader(http, reader.Id);
        }

        return reader is { Tally: false } ? (null, TallyProblems.ReaderNotTallying) : (reader, problem);
    }

    /// <exception cref="ProblemException">The key or a call is none.</exception>
    public async Task<PeerAnswer> ReportAsync(ReaderInfo reader, PeerBody body, string network)
    {
        using var phoneKey = Signed.ImportKey(body.Key)
            ?? throw new ProblemException(Problem.Invalid, "'key' is no P-256 public key in base64.");
        ImmutableArray<PeerCall> calls =
        [
            .. (body.Calls ?? []).Select(static call =>
                call is { Code.Length: <= MaxCodeLength, Answers: null or { Length: <= MaxCodeLength } }
                    ? call
                    : throw new ProblemException(
                        Problem.Invalid,
                        $"A call has a phone and a code of {MaxCodeLength} characters at most."
                    )
            ),
        ];

        // with the reader in it, nobody gets another's id by showing his key
        var readerId = ReaderRules.PublicId(reader.Id);
        var phone = HashedUuid.Of(Encoding.UTF8.GetBytes($"phone:{readerId}:{body.Key}"));
        var news = await grains
            .GetPeerDirectoryGrain(reader.Campaign)
            .ReportAsync(new PeerReport(phone, readerId, network, calls));

        var now = time.GetUtcNow();
        var expires =
            reader.ValidityEnd < now + options.Value.PassLifetime
                ? reader.ValidityEnd.Value
                : now + options.Value.PassLifetime;
        using var key = await PassKeyAsync(reader);
        var pass = new Pass(
            Pass.OwnKind,
            phone,
            readerId,
            reader.Name,
            body.Key,
            Times.ToSeconds(now),
            Times.ToSeconds(expires),
            Names.Of(reader.Direction),
            reader.CreatedAt is { } created ? Times.ToSeconds(created) : null
        );
        return new(
            Signed.Of(pass, key),
            Convert.ToBase64String(key.ExportSubjectPublicKeyInfo()),
            Signed.Of(new Revocations("revocations", news.Revoked, Times.ToSeconds(now)), key),
            news.Phones,
            news.Calls
        );
    }

    /// <summary>
    /// The outcome of each scan that is genuine, by its event; "reader_ended" where its reader may tally no more. What is not
    /// genuine is left out and does not hold up the rest.
    /// </summary>
    public async Task<Dictionary<Guid, string>> RelayAsync(
        ReaderInfo carrier,
        RelayBody body,
        CancellationToken cancellationToken
    )
    {
        using var key = await PassKeyAsync(carrier);
        var passes = body
            .Passes.Select(pass => Pass.Read(pass, key))
            .OfType<Pass>()
            .OrderByDescending(pass => pass.Expires)
            .DistinctBy(pass => pass.Phone)
            .ToList();
        var genuine = Pass.ReadScans(passes, body.Scans);
        var readers = (await store.ListReadersAsync(carrier.Campaign, cancellationToken)).ToDictionary(
            reader => ReaderRules.PublicId(reader.Id),
            reader => reader.Id
        );
        var outcomes = new Dictionary<Guid, string>();
        var stuck = new HashSet<Guid>();
        foreach (var part in InTurns(genuine))
        {
            // an exit must not be decided while the entry before it is not
            ImmutableArray<ScanReport> reports = [.. part.Where(scan => !stuck.Contains(scan.CertificateId))];
            var outcome = readers.TryGetValue(part.Key.Reader, out var reader)
                ? await sync.RunAsync(
                    reader,
                    new SyncRequest(
                        reports,
                        After: 0,
                        NumericCursor: false,
                        ReaderNow: null,
                        Limit: 0,
                        More: true,
                        Relayed: true
                    ),
                    cancellationToken
                )
                : new SyncOutcome(ReaderStatus.Unknown, []);
            var decided = outcome
                .Results.Where(result => result.Outcome != ScanOutcome.Unconfirmed)
                .DistinctBy(result => result.EventId)
                .ToDictionary(result => result.EventId);
            foreach (var scan in part)
            {
                outcomes[scan.EventId] =
                    outcome.Status != ReaderStatus.Usable
                        ? "reader_ended"
                        : Names.Of(decided.GetValueOrDefault(scan.EventId)?.Outcome ?? ScanOutcome.Unconfirmed);
                if (outcome.Status == ReaderStatus.Usable && !decided.ContainsKey(scan.EventId))
                {
                    stuck.Add(scan.CertificateId);
                }
            }
        }

        return outcomes;
    }

    /// <summary>Few parts, each of one reader, in which every certificate's scans keep their order: an entry at one door, then the exit at another.</summary>
    private static IEnumerable<IGrouping<(int Turn, Guid Reader), ScanReport>> InTurns(
        IEnumerable<(Guid Reader, ScanReport Scan)> scans
    )
    {
        var last = new Dictionary<Guid, (int Turn, Guid Reader)>();
        return scans
            .OrderBy(made => made.Scan.ReaderTime)
            .GroupBy(
                made =>
                    last[made.Scan.CertificateId] =
                        !last.TryGetValue(made.Scan.CertificateId, out var before) ? (0, made.Reader)
                        : before.Reader == made.Reader ? before
                        : (before.Turn + 1, made.Reader),
                made => made.Scan
            )
            .OrderBy(part => part.Key.Turn);
    }

    private async Task<ECDsa> PassKeyAsync(ReaderInfo reader) =>
        (await secrets.FindAsync(reader.Campaign))!.CreatePassKey();
}
