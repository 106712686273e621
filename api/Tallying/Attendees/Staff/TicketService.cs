namespace Actors.Api.Tallying.Attendees;

/// <summary>Staff actions on one attendee's certificate.</summary>
/// <remarks>
/// A change to a lost certificate applies to its replacement. A check-in or check-out never does, because a lost
/// ticket must be refused here as it is at the door.
/// </remarks>
internal sealed class TicketService(
    IGrainFactory grains,
    AttendanceStore attendees,
    Tickets tickets,
    StaffZones zones,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>Checks an attendee in if the zone's rules allow it. A refusal is recorded and returned.</summary>
    /// <remarks>The refusal of an erased ticket cannot be overridden.</remarks>
    public Task<StaffScanResult> CheckInAsync(Caller caller, string slug, string uuid, StaffScanRequest request) =>
        actions.RunAsync(caller, TallyAudit.CheckIn, slug, Needs.Write | Needs.OrDesk | Needs.LateCheck, uuid, access =>
            ScanAsync(access, uuid, TallyEventType.Seen, request)
        );

    public Task<StaffScanResult> CheckOutAsync(Caller caller, string slug, string uuid, StaffScanRequest request) =>
        actions.RunAsync(
            caller,
            TallyAudit.CheckOut,
            slug,
            Needs.Write | Needs.OrDesk | Needs.LateCheck,
            uuid,
            access => ScanAsync(access, uuid, TallyEventType.Exit, request)
        );

    /// <summary>Takes an attendee who is not checked out off a zone's roll, without recording an exit.</summary>
    /// <returns>False if the attendee was in another state.</returns>
    public Task<bool> ClearStayAsync(Caller caller, string slug, string uuid, string? zoneId) =>
        actions.RunAsync(caller, TallyAudit.ClearStay, slug, Needs.Write | Needs.LateCheck, uuid, async access =>
        {
            var zone = zoneId ?? Zone.MainId;
            await access.RequireAsync(Needs.Exists);
            await zones.EnsureExistsAsync(slug, zone);
            await access.RequireAsync(Needs.Open);
            var certificate = await GetCurrentCertificateAsync(slug, uuid);
            return await grains.GetCertificateGrain(certificate.Id).ClearStayAsync(slug, zone);
        });

    /// <summary>Changes the type, block, note or session, and returns the changed certificate's UUID.</summary>
    public Task<Guid> ChangeTicketAsync(Caller caller, string slug, string uuid, ChangeTicketRequest request) =>
        actions.RunAsync(
            caller,
            TallyAudit.ChangeTicket,
            slug,
            Needs.Write | Needs.LateCheck,
            request.FormatAuditSubject(uuid),
            async access =>
            {
                var edit = request.ToEdit();
                await access.RequireAsync(Needs.Exists | Needs.Open);
                var id = (await GetCurrentCertificateAsync(slug, uuid)).Id;
                var outcome = await tickets.ChangeAsync(slug, id, edit);
                TallyProblems.ThrowIfRejected(outcome);
                return id;
            }
        );

    private static ScanAnswer[]? ParseOverride(string[]? names, TallyEventType type)
    {
        if (names is null or [])
        {
            return null;
        }

        var allowed = Array.FindAll(Enum.GetValues<ScanAnswer>(), answer => answer.CanBeOverridden());
        var allowedNames = Array.ConvertAll(allowed, answer => WireNames.Format(answer));
        if (type != TallyEventType.Seen || names.Except(allowedNames).Any())
        {
            throw ProblemException.ForField(
                "override",
                Translatable(
                    "'override' applies only to a check-in, and can contain: {values}.",
                    string.Join(", ", allowedNames)
                )
            );
        }

        return Array.FindAll(allowed, answer => names.Contains(WireNames.Format(answer)));
    }

    private static bool IsSameAction(Scan stored, Scan requested) =>
        stored.ReaderId == requested.ReaderId && stored.Type == requested.Type && stored.ZoneId == requested.ZoneId;

    private async Task<StaffScanResult> ScanAsync(
        CampaignAccess access,
        string uuid,
        TallyEventType type,
        StaffScanRequest request
    )
    {
        if (request.EventId == Guid.Empty)
        {
            throw ProblemException.ForField("eventId", Translatable("'eventId' must not be all zeros."));
        }

        var waived = ParseOverride(request.Override, type);
        if (waived is not null)
        {
            // The desk applies the entry rules, but cannot override them.
            await access.RequireAsync(Needs.Write);
        }

        var slug = access.Slug;
        var zone = request.Zone ?? Zone.MainId;
        await access.RequireAsync(Needs.Exists);
        await zones.EnsureExistsAsync(slug, zone);
        await access.RequireAsync(Needs.Open);
        var certificate = Uuids.TryParse(uuid, out var id) ? await grains.GetCertificateGrain(id).GetAsync() : null;
        if (certificate?.Campaign != slug)
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        // Phones compare times in milliseconds, and must put the scans in the same order as the certificate grain.
        var now = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
        var scan = Scan.CreateForStaff(request.EventId ?? Guid.NewGuid(), slug, type, now) with
        {
            Zone = zone,
            Answer = ScanAnswer.Ask,
            Override = certificate.Erased ? null : waived,
        };
        if (request.AskIfRepeated is true && type == TallyEventType.Seen && await IsRepeatAsync(certificate, scan))
        {
            throw new ProblemException(PassProblems.EntryRepeated);
        }

        var response = await grains.GetCertificateGrain(certificate.Id).ScanAsync(scan);
        if (response is null)
        {
            // The campaign was closed after the check above.
            await access.RequireAsync(Needs.Open);
            throw new ProblemException(TallyProblems.CampaignDeleted);
        }

        if (response.Stored is not { Answer: { } answer } stored || !IsSameAction(stored, scan))
        {
            throw new ProblemException(TallyProblems.EventIdInUse);
        }

        return new StaffScanResult(
            stored.EventId,
            certificate.Id,
            zone,
            stored.Time,
            WireNames.Format(answer),
            answer.CanBeOverridden() && !certificate.Erased && access.Caller.HasScope(TallyScopes.Write, slug),
            await FindVisitDatesAsync(certificate, stored, response.Decision.First)
        );
    }

    private async Task<VisitDates?> FindVisitDatesAsync(CertificateInfo certificate, Scan scan, FirstScan? earlier)
    {
        if (earlier is null || scan is not { Answer: ScanAnswer.Duplicate, Terms.PeriodStart: not null })
        {
            return null;
        }

        var rules = (await grains.GetEntryRulesGrain(certificate.Campaign).GetAsync()).GetCurrent();
        var zone = rules.GetZoneFor(scan.ZoneId, certificate.GetCurrentTerms());
        return EntryPeriod.Find(rules, zone, scan.Time) is { } period
            ? new(ZoneDays.GetDay(rules, zone, earlier.Time), period.NextDay)
            : null;
    }

    private async Task<bool> IsRepeatAsync(CertificateInfo certificate, Scan entry)
    {
        var rules = (await grains.GetEntryRulesGrain(entry.Campaign).GetAsync()).GetCurrent();
        return await attendees.FindAsync(entry.Campaign, [certificate.Id], CancellationToken.None) is [var attendee]
            && PassRules.IsRepeat(rules, certificate.GetCurrentTerms(), attendee.State.GetVisit(entry.ZoneId), entry);
    }

    private async Task<CertificateInfo> GetCurrentCertificateAsync(string slug, string uuid)
    {
        var id = RouteValues.ParseUuid(uuid, TallyProblems.CertificateUnknown);
        var ticket = await tickets.FindCurrentAsync(slug, id, CancellationToken.None)
            ?? throw new ProblemException(TallyProblems.CertificateUnknown);
        return ticket.WasTransferred
            ? throw new ProblemException(TallyProblems.CertificateTransferred)
            : ticket.Current;
    }
}
