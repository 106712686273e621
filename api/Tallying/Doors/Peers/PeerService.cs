namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Supports direct connections between phones. It issues peer credentials, forwards WebRTC signalling
/// messages, and accepts scans that one phone uploads on behalf of another.
/// </summary>
internal sealed class PeerService(
    IGrainFactory grains,
    CertificateSecrets secrets,
    CampaignStore store,
    EntryRulesLookup rules,
    TallySync sync,
    IOptions<TallyingOptions> options,
    TimeProvider time
)
{
    private const int MaxLinkCodeLength = 600;

    /// <summary>Looks up a reader by UUID. Returns an error instead if the reader may not record scans now.</summary>
    public async Task<(ReaderInfo? Reader, Problem? Problem)> AuthorizeReaderAsync(HttpContext http, string? uuid)
    {
        var (reader, problem) = await grains.FindValidReaderAsync(uuid, time, isPartOfScan: true);
        return RequireTallying(http, reader, problem);
    }

    /// <summary>Like <see cref="AuthorizeReaderAsync"/>, but a link that has ended by itself may still relay scans.</summary>
    public async Task<(ReaderInfo? Reader, Problem? Problem)> AuthorizeRelayAsync(HttpContext http, string? uuid)
    {
        var (access, problem) = await grains.FindUploaderAsync(uuid, time);
        return RequireTallying(http, access?.Reader, problem);
    }

    /// <summary>Adds a phone to the campaign's list of online phones, and issues its peer credential.</summary>
    /// <exception cref="ProblemException">The public key or a signalling message is not valid.</exception>
    public async Task<RegisterPhoneResponse> RegisterPhoneAsync(
        ReaderInfo reader,
        RegisterPhoneRequest body,
        string network
    )
    {
        using var phoneKey = SignedPayload.ImportKey(body.Key)
            ?? throw new ProblemException(
                Problem.Invalid,
                Translatable("'key' must be a base64-encoded P-256 public key.")
            );
        ImmutableArray<PeerCall> calls = [.. (body.Calls ?? []).Select(ValidateSignallingMessage)];

        // Hash the reader's ID together with the public key to form the phone's ID. Public keys are not secret, so with
        // the key alone, a phone could take the ID of another reader's phone.
        var readerId = ReaderRules.GetPublicId(reader.Id);
        var phone = HashedUuid.Create(Encoding.UTF8.GetBytes($"phone:{readerId}:{body.Key}"));
        var directory = await grains
            .GetPeerDirectoryGrain(reader.Campaign)
            .ReportAsync(new PeerReport(phone, readerId, network, calls));

        var now = time.GetUtcNow();
        var lifetime = options.Value.PassLifetime
            ?? PeerCredentialLifetime.GetDefault(await rules.GetCurrentAsync(reader.Campaign), now);
        var expires = now + lifetime;
        if (reader.ValidityEnd is { } validityEnd && validityEnd < expires)
        {
            expires = validityEnd;
        }

        using var key = await GetPeerCredentialSigningKeyAsync(reader);
        var pass = new PeerCredential(
            PeerCredential.PassKind,
            phone,
            readerId,
            reader.Name,
            body.Key,
            Times.ToUnixSeconds(now),
            Times.ToUnixSeconds(expires),
            WireNames.Format(reader.Direction),
            Times.ToUnixSeconds(reader.CreatedAt),
            reader.ZoneId,
            reader.Supervisor is true,
            reader.ZoneIds
        );
        return new(
            SignedPayload.Create(pass, key),
            Convert.ToBase64String(key.ExportSubjectPublicKeyInfo()),
            SignedPayload.Create(new Revocations("revocations", directory.Revoked, Times.ToUnixSeconds(now)), key),
            directory.Phones,
            directory.Calls
        );
    }

    /// <summary>
    /// Verifies and records the scans that a phone uploads on behalf of other phones. Returns the outcomes by event ID,
    /// omitting scans that fail verification. If the reader that made a scan may no longer record scans, the outcome is
    /// <c>reader_ended</c>.
    /// </summary>
    public async Task<Dictionary<Guid, string>> RelayAsync(
        ReaderInfo uploader,
        RelayScansRequest body,
        CancellationToken cancellationToken
    )
    {
        using var key = await GetPeerCredentialSigningKeyAsync(uploader);
        var passes = body
            .Passes.Select(pass => PeerCredential.VerifyAndParse(pass, key))
            .OfType<PeerCredential>()
            .OrderByDescending(pass => pass.Expires)
            .DistinctBy(pass => pass.Phone)
            .ToList();
        var verified = PeerCredential.VerifyScans(passes, body.Scans);
        var readers = (await store.ListReadersAsync(uploader.Campaign, cancellationToken)).ToDictionary(
            reader => ReaderRules.GetPublicId(reader.Id),
            reader => reader.Id
        );
        var outcomes = new Dictionary<Guid, string>();
        var unconfirmedCertificates = new HashSet<Guid>();
        foreach (var batch in CreateBatches(verified))
        {
            // If a scan was not confirmed as stored, skip the later scans of the same certificate. They would probably
            // time out too, and delay the other certificates.
            var request = new SyncRequest(
                [.. batch.Where(scan => !unconfirmedCertificates.Contains(scan.CertificateId))],
                AfterPosition: 0,
                Protocol2Dialect.Instance,
                ReaderNow: null,
                PageSize: 0,
                HasMoreScans: true,
                IsRelayed: true,
                // A phone renews its pass while it is online, so the pass stands in for its receipt.
                DeviceSyncedAt: Times.FromUnixSeconds((double)batch.Key.Pass.Issued)
            );
            var outcome = readers.TryGetValue(batch.Key.Pass.Reader, out var reader)
                ? await sync.RelayAsync(reader, request, cancellationToken)
                : new SyncOutcome(ReaderStatus.Unknown, []);
            var confirmed = outcome
                .Results.Where(result => result.IsConfirmed)
                .DistinctBy(result => result.EventId)
                .ToDictionary(result => result.EventId);
            foreach (var scan in batch)
            {
                if (outcome.Status != ReaderStatus.Usable)
                {
                    outcomes[scan.EventId] = "reader_ended";
                }
                else if (confirmed.TryGetValue(scan.EventId, out var scanResult))
                {
                    outcomes[scan.EventId] = ScanOutcomes.Format(scanResult.Summary);
                }
                else
                {
                    outcomes[scan.EventId] = ScanOutcomes.Format(ScanOutcome.Unconfirmed);
                    unconfirmedCertificates.Add(scan.CertificateId);
                }
            }
        }

        return outcomes;
    }

    private static (ReaderInfo? Reader, Problem? Problem) RequireTallying(
        HttpContext http,
        ReaderInfo? reader,
        Problem? problem
    )
    {
        if (reader is not null)
        {
            BodyLease.ChargeToDevice(http, reader.Id);
        }

        return reader is { Tally: false } ? (null, TallyProblems.ReaderNotTallying) : (reader, problem);
    }

    private static PeerCall ValidateSignallingMessage(PeerCall? call)
    {
        if (call is not { Code.Length: <= MaxLinkCodeLength, Answers: null or { Length: <= MaxLinkCodeLength } })
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Each call must have a phone and a code of at most {max} characters.", MaxLinkCodeLength)
            );
        }

        return call;
    }

    /// <summary>
    /// Splits scans into batches of one phone each, ordered so that each certificate's scans are processed in time
    /// order. For example, if phones A, B and A scanned a certificate in turn, there are three batches.
    /// </summary>
    /// <remarks>
    /// Any order gives the same check-in state. However, a scan that arrives in order needs no read, and does not open
    /// a conflict that the next batch closes again.
    /// </remarks>
    private static IEnumerable<IGrouping<(int Round, PeerCredential Pass), ScanReport>> CreateBatches(
        IEnumerable<(PeerCredential Pass, ScanReport Scan)> scans
    )
    {
        var lastBatches = new Dictionary<Guid, (int Round, PeerCredential Pass)>();
        var assigned = new List<((int Round, PeerCredential Pass) Batch, ScanReport Scan)>();
        foreach (var (pass, scan) in scans.OrderBy(item => item.Scan.ReaderTime))
        {
            var round = 0;
            if (lastBatches.TryGetValue(scan.CertificateId, out var previous))
            {
                round = previous.Pass == pass ? previous.Round : previous.Round + 1;
            }

            lastBatches[scan.CertificateId] = (round, pass);
            assigned.Add(((round, pass), scan));
        }

        return assigned.GroupBy(item => item.Batch, item => item.Scan).OrderBy(batch => batch.Key.Round);
    }

    private async Task<ECDsa> GetPeerCredentialSigningKeyAsync(ReaderInfo reader) =>
        (await secrets.FindAsync(reader.Campaign))!.CreatePeerCredentialSigningKey();
}
