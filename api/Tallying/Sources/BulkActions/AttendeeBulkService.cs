namespace Actors.Api.Tallying.Sources;

/// <summary>Applies a staff action to the attendees who are selected in the console.</summary>
/// <remarks>An attendee who is already in the requested state is skipped, so an action can be repeated.</remarks>
internal sealed class AttendeeBulkService(
    Tickets tickets,
    AttendeeSearchService attendance,
    AttendanceStore attendees,
    ReadinessStore readiness,
    BulkActionClient client,
    BulkResultService results,
    TicketMailService ticketMails,
    StaffZones zones,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>Returns the attendees who match a search and filters, on all pages.</summary>
    /// <exception cref="ProblemException">
    /// More than <see cref="AttendeeSelection.MaxAttendees"/> attendees match.
    /// </exception>
    public async Task<IReadOnlyList<Guid>> ListMatchingAsync(
        Caller caller,
        string slug,
        string? search,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        var query = new ListQuery(Limit: AttendeeSelection.MaxAttendees) { Search = search };
        var page = await attendance.ListCertificatesAsync(caller, slug, query, filters, cancellationToken);
        AttendeeSelection.EnsureWithinLimit(page.Total);
        return [.. page.Items.Select(line => line.Id)];
    }

    /// <summary>Returns those of the tickets that can have a badge.</summary>
    public async Task<IReadOnlyList<Guid>> ListPrintableAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        AttendeeSelection.EnsureWithinLimit(uuids.Count);
        var found = await FindAsync(slug, uuids, cancellationToken);
        var printable = found.Values.Where(attendee =>
            BulkRules.HasValidTicket(attendee) && !attendee.Certificate.Blocked
        );
        return [.. printable.Select(attendee => attendee.Certificate.Id).Intersect(uuids)];
    }

    /// <summary>Returns what a change of session must warn about, for each ticket that it can change.</summary>
    public async Task<IReadOnlyList<MovableTicket>> ListMovableAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        AttendeeSelection.EnsureWithinLimit(uuids.Count);
        var found = await FindAsync(slug, uuids, cancellationToken);
        var movable = found.Values.Where(BulkRules.HasValidTicket);
        return [.. movable.Select(MovableTicket.From)];
    }

    /// <summary>Checks attendees in or out, or edits their tickets. A zone's refusals are never overridden.</summary>
    public async Task<BulkActionResult> ChangeAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        BulkCommand command,
        IProgress<WorkProgress>? progress
    )
    {
        var (access, action) = await StartAuditedAsync(caller, slug, uuids, command);
        await client.WaitAsync(access, action, progress);
        var result = await results.GetResultAsync(caller, action, CancellationToken.None);
        await results.DismissAsync(caller, action);
        return result;
    }

    /// <summary>Returns the usable tickets that have no session, and for which no one has chosen a scope.</summary>
    public async Task<IReadOnlyList<UnchosenTicket>> ListUnchosenAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        return await readiness.ListUnchosenAsync(slug, time.GetUtcNow(), cancellationToken);
    }

    /// <summary>Chooses for any number of tickets. One that has got a session or a scope meanwhile keeps it.</summary>
    public async Task<BulkActionResult> ChooseScopeAsync(
        Caller caller,
        string slug,
        IEnumerable<Guid> uuids,
        SessionScope scope
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Editable);
        var command = new BulkCommand(BulkActionKind.ChangeSession, Scope: scope);
        var parts = new List<BulkActionResult>();
        foreach (var batch in uuids.Chunk(AttendeeSelection.MaxAttendees))
        {
            parts.Add(await ChangeAsync(caller, slug, batch, command, progress: null));
        }

        return new(
            parts.Sum(part => part.Done),
            parts.Sum(part => part.Unchanged),
            parts.Sum(part => part.Refused),
            []
        );
    }

    /// <summary>Returns the tickets whose validity can be changed.</summary>
    public async Task<IReadOnlyList<CertificateInfo>> ListWithOwnValidityAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        AttendeeSelection.EnsureWithinLimit(uuids.Count);
        var found = await FindAsync(slug, uuids, cancellationToken);
        var valid = found.Values.Where(BulkRules.HasValidTicket).Select(attendee => attendee.Certificate);
        return [.. valid.Where(ticket => ticket.SessionId is null)];
    }

    /// <summary>Changes the validity of tickets. Their QR codes stay valid.</summary>
    /// <param name="first">The first valid day, or null for no limit, unless each ticket keeps its own.</param>
    /// <param name="last">The same for the last valid day.</param>
    public async Task<BulkActionResult> ChangeValidityAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        (DateOnly? Day, bool IsKept) first,
        (DateOnly? Day, bool IsKept) last,
        IProgress<WorkProgress>? progress
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Editable);
        var current = await rules.GetCurrentAsync(slug);
        var command = new BulkCommand(
            BulkActionKind.ChangeValidity,
            Validity: new OwnValidity(GetPeriod(first.Day)?.From, GetPeriod(last.Day)?.Until),
            KeepsStart: first.IsKept,
            KeepsEnd: last.IsKept
        );
        var dated = await ListWithOwnValidityAsync(caller, slug, uuids, CancellationToken.None);
        if (dated.Any(ticket => BulkRules.GetValidity(command, ticket) is { } next && next.End <= next.Start))
        {
            throw new ProblemException(Problem.Invalid, Translatable("The last day must not be before the first day."));
        }

        return await ChangeAsync(caller, slug, uuids, command, progress);

        TimeWindow? GetPeriod(DateOnly? day) =>
            day is { } date ? ZoneDays.GetPeriod(current, current.Zones[0], date) : null;
    }

    /// <summary>Queues ticket emails. An attendee whose email is still in the queue counts as unchanged.</summary>
    /// <remarks>This needs no grain, because the outbox is durable and shows its own progress.</remarks>
    public Task<BulkActionResult> ResendTicketsAsync(Caller caller, string slug, IReadOnlyCollection<Guid> uuids) =>
        actions.RunAsync(caller, TallyAudit.ResendTickets, slug, Needs.Write | Needs.LateCheck, async access =>
        {
            AttendeeSelection.EnsureWithinLimit(uuids.Count);
            await access.RequireAsync(Needs.Exists | Needs.Open);
            var found = await FindAsync(slug, uuids, CancellationToken.None);
            var obstacles = uuids
                .Distinct()
                .ToDictionary(id => id, id => FindMailObstacle(found.GetValueOrDefault(id)));
            var recipients = obstacles.Keys.Where(id => obstacles[id] is null).ToList();
            var refused = obstacles.Keys.Except(recipients).ToList();
            var names = await client.ReadNamesAsync(slug, refused, CancellationToken.None);
            var refusals = refused.ConvertAll(id => BulkRefusal.Create(id, names, obstacles[id]!));
            var queued =
                recipients.Count == 0 ? 0 : (await ticketMails.ResendCodesAsync(caller, slug, recipients)).Count;
            return new BulkActionResult(queued, recipients.Count - queued, refusals.Count, refusals);
        });

    private static LocalizableText? FindMailObstacle(Attendee? attendee) =>
        attendee switch
        {
            null or { Certificate: { Revoked: true } or { Erased: true } } => ScanAnswerTexts.Describe(
                ScanAnswer.Revoked
            ),
            { Certificate.Blocked: true } => TallyProblems.CertificateBlocked.Title,
            _ when Recipients.GetKey(attendee.Certificate.Recipient).Length == 0 => Translatable(
                "The email address is missing or not valid."
            ),
            _ => null,
        };

    /// <summary>Each ticket is audited like the same change to a single attendee.</summary>
    private static (AuditAction Selection, AuditAction Ticket, string Detail) GetAuditActions(BulkActionKind kind) =>
        kind switch
        {
            BulkActionKind.CheckIn => (TallyAudit.CheckInAttendees, TallyAudit.CheckIn, ""),
            BulkActionKind.CheckOut => (TallyAudit.CheckOutAttendees, TallyAudit.CheckOut, ""),
            BulkActionKind.ClearStay => (TallyAudit.ClearStays, TallyAudit.ClearStay, ""),
            BulkActionKind.ChangeType => (TallyAudit.ChangeTicketTypes, TallyAudit.ChangeTicket, " type"),
            BulkActionKind.ChangeValidity => (TallyAudit.ChangeTicketValidities, TallyAudit.SaveCertificate, ""),
            BulkActionKind.ChangeSession => (TallyAudit.ChangeTicketSessions, TallyAudit.ChangeTicket, " session"),
            BulkActionKind.Block => (TallyAudit.BlockTickets, TallyAudit.ChangeTicket, " block"),
            BulkActionKind.Unblock => (TallyAudit.UnblockTickets, TallyAudit.ChangeTicket, " unblock"),
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private Task<(CampaignAccess Access, BulkAction Action)> StartAuditedAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        BulkCommand command
    ) =>
        actions.RunAsync(
            caller,
            GetAuditActions(command.Kind).Selection,
            slug,
            Needs.Write | Needs.LateCheck,
            async access => (access, await StartAsync(access, uuids, command))
        );

    private async Task<BulkAction> StartAsync(
        CampaignAccess access,
        IReadOnlyCollection<Guid> uuids,
        BulkCommand command
    )
    {
        var slug = access.Slug;
        AttendeeSelection.EnsureWithinLimit(uuids.Count);
        await access.RequireAsync(Needs.Exists | Needs.Open);
        await zones.EnsureExistsAsync(slug, command.Zone);
        if (command.Type is { Length: > 0 } type && (await rules.GetCurrentAsync(slug)).FindType(type) is null)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("This ticket type no longer exists. Choose another one.")
            );
        }

        // A ticket that needs no change now is never changed, so the audit log names every ticket that may be.
        var found = await FindAsync(slug, uuids, CancellationToken.None);
        var now = time.GetUtcNow();
        var items = uuids
            .Distinct()
            .Select(id => BulkRules.DecideChange(command, id, found.GetValueOrDefault(id), now))
            .ToList();
        var pending = items.FindAll(item => !item.IsSettled());
        var audited = GetAuditActions(command.Kind);
        var confirmed = items.FindAll(item =>
            BulkRules.ConfirmsImport(command, item, found.GetValueOrDefault(item.Certificate))
        );
        await FanOut.RunAndCountAsync(confirmed, FanOut.DefaultLimit, ConfirmAsync, CancellationToken.None);
        return await client.StartAsync(slug, command, items, () =>
            FanOut.RunAndCountAsync(pending, FanOut.DefaultLimit, AuditAsync, CancellationToken.None)
        );

        async Task<bool> ConfirmAsync(BulkItem item) =>
            await tickets.ChangeAsync(slug, item.Certificate, BulkRules.CreateConfirmation(command))
                is { Status: SaveCertificateStatus.Saved };

        Task<bool> AuditAsync(BulkItem item) =>
            actions.RunAsync(
                access.Caller,
                audited.Ticket,
                slug,
                Needs.Write | Needs.AnyState,
                $"{item.Certificate}{audited.Detail}",
                _ => Task.FromResult(true)
            );
    }

    /// <summary>Returns attendees by their current certificate, so a replaced one is not found.</summary>
    private async Task<Dictionary<Guid, Attendee>> FindAsync(
        string slug,
        IEnumerable<Guid> uuids,
        CancellationToken cancellationToken
    ) => (await attendees.FindAsync(slug, uuids, cancellationToken)).ToDictionary(attendee => attendee.Certificate.Id);
}
