namespace Actors.Api.Tallying.Attendees;

/// <summary>Answers "would this ticket get in here at that time, and why?" without recording a scan.</summary>
internal sealed class AdmissionCheckService(
    IGrainFactory grains,
    AttendanceStore attendees,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>
    /// Simulates an entry. For a past time, the rules, the ticket and its scans are taken as they were then.
    /// </summary>
    /// <param name="zoneId">The ID of the zone, or null or empty for the main zone.</param>
    /// <param name="at">An ISO 8601 time, by default in the event's time zone. Null or empty means now.</param>
    public async Task<AdmissionCheck> CheckAdmissionAsync(
        Caller caller,
        string slug,
        string uuid,
        string? zoneId,
        string? at,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var certificate = Uuids.TryParse(uuid, out var id) ? await grains.GetCertificateGrain(id).GetAsync() : null;
        if (certificate is null || certificate.Campaign != slug)
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        var history = await grains.GetEntryRulesGrain(slug).GetAsync();
        var current = history.GetCurrent();
        var zone = EntryRulesService.GetZoneOrThrow(current, string.IsNullOrEmpty(zoneId) ? Zone.MainId : zoneId);
        var now = time.GetUtcNow();
        history = history.AsOf(now);
        certificate = certificate.AsOf(now);
        var scanTime = string.IsNullOrEmpty(at) ? now : EntryRulesParser.ParseTime("at", at, current.Event);
        var isPast = scanTime < now;

        // A reader's clock can be slightly ahead, so a check for the present or the future includes every event.
        var events = (await attendees.FindAsync(slug, [id], cancellationToken))
            .SelectMany(attendee => attendee.Rows)
            .Where(row => row.Certificate == id && (!isPast || row.Scan.Time <= scanTime))
            .Select(row => row.Scan)
            .ToList();
        var visit = AdmissionFold.Create(events).State.GetVisit(zone.Id);
        var inside = zone.RefuseWhenFull && !isPast ? await CountInsideAsync(slug, zone.Id, scanTime) : 0;
        var question = Scan.CreateForStaff(Guid.Empty, slug, TallyEventType.Seen, scanTime) with { Zone = zone.Id };
        var entry = AdmissionRules.Decide(history, certificate.GetTermsAt, visit, question, scanTime, inside);

        await access.RecordReadAsync(TallyAudit.CheckAdmission, $"{id}");
        var explainer = new AdmissionExplainer(history, certificate, entry, visit, language);
        var answer = entry.Answer!.Value;
        return new AdmissionCheck(
            answer == ScanAnswer.Admitted,
            WireNames.Format(answer),
            explainer.Explain(isPast),
            zone.Id,
            scanTime
        );
    }

    /// <summary>Counts the attendees who are inside now and will not be checked out automatically by then.</summary>
    private async Task<long> CountInsideAsync(string slug, string zoneId, DateTimeOffset at)
    {
        var counters = await grains.GetCampaignGrain(slug).GetCountersAsync();
        return counters?.Zones.FirstOrDefault(count => count.Zone == zoneId)?.GetInsideAt(at) ?? 0;
    }
}
