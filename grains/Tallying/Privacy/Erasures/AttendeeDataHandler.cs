using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds, exports and erases an attendee: a certificate together with its chain of replacements.</summary>
/// <remarks>
/// The UUID of any certificate of the chain is accepted as the ID. <see cref="AttendeeErasures"/> explains why the
/// first one is preferred.
/// </remarks>
internal sealed class AttendeeDataHandler(
    AttendeeRecordStore records,
    AttendanceStore attendance,
    AttendanceIndex index,
    TicketStore ticketStore,
    RegisterTickStore ticks,
    PassReminderStore reminders,
    EventSessionStore sessions,
    CertificateEraser eraser,
    BuyerDataHandler buyers,
    SignUpDataHandler signUps,
    LostTicketStore lostTickets,
    Tickets tickets,
    IGrainFactory grains,
    TimeProvider time
) : IPersonalDataHandler
{
    private const int MaxErasuresPerCall = 100;

    public string Kind => ErasureKeys.AttendeeKind;

    public LocalizableText Title { get; } = Translatable("Attendee");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var matches = records.SearchAsync(match, cancellationToken);
        if (Guid.TryParse(query.Text, out var uuid))
        {
            matches = matches.Prepend(uuid);
        }

        var found = new List<PersonalRecord>();
        var seen = new HashSet<Guid>();
        await foreach (var certificate in matches.WithCancellation(cancellationToken))
        {
            if (seen.Contains(certificate))
            {
                continue;
            }

            var chain = await records.ReadChainAsync(certificate, cancellationToken);
            seen.UnionWith(chain.Select(ticket => ticket.Certificate));
            if (HasPersonalData(chain))
            {
                found.Add(ToRecord(chain, match, query.Language));
            }

            if (found.Count > IPersonalDataHandler.MaxResults)
            {
                break;
            }
        }

        return found;
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        var chain = await ReadChainAsync(id, cancellationToken);
        if (!HasPersonalData(chain))
        {
            return null;
        }

        // A transfer passes on the ticket's passages and top-ups, which remain the former holder's data.
        var ids = chain.Select(ticket => ticket.Certificate).ToHashSet();
        var newest = chain[^1].ToCertificate();
        var lineage = await ticketStore.ListCertificatesAsync(newest.TicketId, cancellationToken);
        var rows = (await attendance.ReadRowsAsync([newest.Id], cancellationToken))[newest.Id];
        var ownRows = lineage.All(certificate => ids.Contains(certificate.Id) || certificate.Ordinal > newest.Ordinal)
            ? rows
            : new AttendeeHistory([.. rows]).GetHoldersRows(ids);
        var extensions = ListOwnExtensions(newest, lineage);
        var messages = await records.ListMessagesAsync(ids, cancellationToken);
        var signUp = await signUps.ExportForAttendeeAsync(chain, cancellationToken);
        var ticked = await ticks.ListAsync([chain[0].ToCertificate().HolderId], cancellationToken);
        var reminded = await reminders.ListHistoryAsync(newest, cancellationToken);
        var booked = await sessions.FindManyAsync(
            chain[0].Campaign,
            chain.Select(ticket => ticket.SessionId).Concat(ticked.Select(tick => tick.SessionId)),
            cancellationToken
        );
        return
        [
            .. AttendeeExport.Create(chain, ownRows, messages, booked, extensions),
            .. AttendeeExport.DescribeTicks(ticked, booked),
            .. AttendeeExport.DescribeReminders(reminded),
            .. signUp,
        ];
    }

    /// <remarks>
    /// There are no audit traces, because the audit log names a ticket only by its UUID. Queued emails are left to
    /// <see cref="CertificateEraser"/>, because other tickets can share them.
    /// </remarks>
    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var chain = await ReadChainAsync(id, cancellationToken);
        var addresses = chain
            .SelectMany(ticket => new[] { ticket.ToCertificateOrNull()?.Email, ticket.MailAddress })
            .OfType<string>()
            .Where(address => address.Length > 0);
        return new RecordTraces
        {
            MailRecipients = [.. addresses.Distinct()],
            Webhooks = [.. chain.Select(ticket => new WebhookTrace("tally.", "certificate", $"{ticket.Certificate}"))],
        };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        var chain = await ReadChainAsync(id, cancellationToken);
        if (chain.IsEmpty)
        {
            return true;
        }

        await lostTickets.EraseAsync(chain.Select(ticket => ticket.Certificate), cancellationToken);
        var partOf = ErasureFingerprint.Compute(Kind, id);
        await signUps.EraseForAttendeeAsync(chain, partOf, cancellationToken);
        if (!await buyers.EraseIfAttendeeAsync(chain[^1].ToCertificate(), partOf, cancellationToken))
        {
            return false;
        }

        var campaign = chain[0].Campaign;
        var remaining = chain.RemoveAll(IsClosed);
        if (remaining.Length > MaxErasuresPerCall)
        {
            await EraseTicketsAsync(remaining[..MaxErasuresPerCall], cancellationToken);
            return false;
        }

        // Include the erased certificates, because an earlier call may have ended before it reached their copies.
        await EraseTicketsAsync(chain, cancellationToken);
        await FinishReplacementAsync(chain[^1]);
        var current = await ReadChainAsync(id, cancellationToken);
        return current.All(IsClosed) && await index.TryCatchUpAsync(campaign, cancellationToken);
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        var chain = await ReadChainAsync(id, cancellationToken);

        // A change that the attendee list has yet to copy, such as a revocation, would bring the name back.
        foreach (var ticket in chain)
        {
            await index.TryCatchUpAsync(ticket.Campaign, cancellationToken);
            await eraser.EraseCopiesAsync(ticket.Campaign, ticket.Certificate, cancellationToken);
        }
    }

    public async Task<IReadOnlyList<WithheldPart>> ListPartsAsync(string id, CancellationToken cancellationToken)
    {
        var certificates = (await ReadChainAsync(id, cancellationToken)).Select(ticket => ticket.Certificate);
        return
        [
            .. certificates.Select(uuid => new WithheldPart($"{uuid}", grains.GetCertificateGrain(uuid).GetGrainId())),
        ];
    }

    /// <summary>A top-up belongs to the holder of the first certificate that has it.</summary>
    /// <param name="lineage">All certificates of the ticket, oldest first.</param>
    private static List<PassExtension> ListOwnExtensions(
        CertificateInfo newest,
        ImmutableArray<CertificateInfo> lineage
    )
    {
        var inherited = lineage
            .SelectMany(
                certificate => (certificate.Pass ?? Pass.Empty).Extensions,
                (certificate, extension) => (extension.Id, certificate.HolderId)
            )
            .DistinctBy(made => made.Id)
            .Where(made => made.HolderId != newest.HolderId)
            .Select(made => made.Id);
        return [.. (newest.Pass ?? Pass.Empty).Extensions.ExceptBy(inherited, extension => extension.Id)];
    }

    private static bool IsClosed(AttendeeTicket ticket) => ticket is { Erased: true, Revoked: true };

    private static bool HasPersonalData(ImmutableArray<AttendeeTicket> chain) => chain.Any(ticket => !ticket.Erased);

    private static IEnumerable<string> ListValues(AttendeeTicket ticket)
    {
        var certificate = ticket.ToCertificate();
        var fields = certificate.Data.Concat(certificate.Metadata).Concat(ticket.ListOldValues());
        return fields.Select(pair => pair.Value).Concat([ticket.Note ?? "", ticket.MailAddress ?? ""]);
    }

    private PersonalRecord ToRecord(ImmutableArray<AttendeeTicket> chain, PersonMatch match, Language language)
    {
        var newestFirst = chain.Where(ticket => !ticket.Erased).Reverse().ToList();
        var certificates = newestFirst.ConvertAll(ticket => ticket.ToCertificate());
        var names = certificates.Select(certificate => certificate.Name).Distinct().ToList();
        var identity = new AttendeeIdentity(newestFirst);
        var identifiers = certificates
            .SelectMany(certificate => new[] { certificate.Email, certificate.Reference })
            .Concat(newestFirst.Select(ticket => ticket.MailAddress).Where(identity.IsOwnAddress))
            .OfType<string>()
            .Where(identifier => !string.IsNullOrWhiteSpace(identifier) && !identity.IsBuyers(identifier))
            .Distinct()
            .ToList();
        var hasEnded = chain[^1].Revoked || chain[^1].ValidityEnd <= time.GetUtcNow();

        // List the earlier names too, because the search may have matched one of them.
        return new PersonalRecord(
            chain[0].Certificate.ToString(),
            names[0],
            [chain[0].CampaignName, .. names.Skip(1), .. identifiers],
            identifiers
        )
        {
            Consequence = hasEnded
                ? null
                : language.L("Erasing revokes the ticket for {event}.", chain[0].CampaignName),
            Mention = match.FindMention([.. names, .. identifiers], newestFirst.SelectMany(ListValues)),
        };
    }

    private async Task<ImmutableArray<AttendeeTicket>> ReadChainAsync(string id, CancellationToken cancellationToken) =>
        Guid.TryParse(id, out var certificate) ? await records.ReadChainAsync(certificate, cancellationToken) : [];

    private async Task EraseTicketsAsync(ImmutableArray<AttendeeTicket> chain, CancellationToken cancellationToken)
    {
        foreach (var ticket in chain)
        {
            await eraser.EraseAsync(ticket.Campaign, ticket.Certificate, revoke: true, cancellationToken);
        }
    }

    /// <summary>
    /// Waits for a replacement that started before the erasure, and may have copied the data. No other one can start,
    /// because an erased certificate cannot be replaced. The ticket of a later holder is left alone.
    /// </summary>
    private async Task FinishReplacementAsync(AttendeeTicket newest) =>
        await tickets.RevokeAsync(newest.Campaign, newest.Certificate, RevokeUnless.Transferred);
}
