using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>
/// Finds, exports and erases whole meetings whose own texts name a person, such as "Appointment with Marie Dupont".
/// </summary>
/// <param name="recordings">Null in a host that has no access to BigBlueButton.</param>
internal sealed class MeetingDataHandler(
    MeetingRecordIndex records,
    MeetingList list,
    MeetingHistory history,
    IGrainFactory grains,
    TimeProvider time,
    MeetingRecordings? recordings = null
) : IPersonalDataHandler
{
    public const string KindName = "meeting";

    /// <summary>
    /// Ends the ID of a meeting that was found by its moderator's name. The rest is the guest's data.
    /// </summary>
    private const string ModeratorSuffix = ":moderator";

    public string Kind => KindName;

    public LocalizableText Title => Translatable("Whole meeting, with all its links");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var found = new List<PersonalRecord>();
        foreach (var record in await records.SearchMeetingsAsync(query, cancellationToken))
        {
            if (await ReadAsync(record) is { Content: var content } meeting)
            {
                string?[] details = [content.IdempotentId, content.UserFullName, content.AgentFullName];
                var hasEnded = meeting.Closed is not null || content.NotAfter <= time.GetUtcNow();
                var suffix = IsFoundByModerator(content, new PersonMatch(query.Text)) ? ModeratorSuffix : "";
                found.Add(
                    new($"{record.Id}{suffix}", content.Name, [.. details.OfType<string>()], Identifiers: [])
                    {
                        Consequence = hasEnded ? null : query.Language.L("Erasing ends this meeting for everyone."),
                    }
                );
            }
        }

        return found;
    }

    public string GetRecordId(string foundId) => foundId.Replace(ModeratorSuffix, "", StringComparison.Ordinal);

    /// <remarks>The export has no personal links, because they belong to other people too.</remarks>
    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (await ReadAsync(await records.FindAsync(GetRecordId(id), cancellationToken)) is not { } meeting)
        {
            return null;
        }

        var content = meeting.Content;
        var isModerator = id.EndsWith(ModeratorSuffix, StringComparison.Ordinal);
        var parameters = isModerator
            ? content.AgentParameters
            : [.. content.CreateParameters, .. content.UserParameters];
        var waits = await grains.GetMeetingGrain(meeting.Id).GetWaitsAsync();
        var sharedWaits = waits
            .Where(wait => wait.LinkNumber == MeetingRecord.NoLink && wait.IsModerator == isModerator)
            .ToList();
        PersonalDataSection[] waitSections =
            sharedWaits.Count == 0 ? [] : [ParticipantDataHandler.DescribeWaits(sharedWaits)];
        PersonalDataSection[] dateSections =
            isModerator || meeting.EarlierDates.IsEmpty
                ? []
                : [new("earlierDates", Translatable("Earlier dates"), [.. meeting.EarlierDates.Select(DescribeDate)])];

        // Staff's reasons are likely to be about the guest.
        var changes = await history.ListAsync(meeting.Id, link: null, cancellationToken);
        var visibleChanges = isModerator ? changes.ConvertAll(entry => entry with { Reason = null }) : changes;
        var fields = isModerator ? DescribeForModerator(meeting) : DescribeForGuest(meeting);
        return
        [
            new PersonalDataSection("meeting", Translatable("Meeting"), [fields]),
            new PersonalDataSection(
                "parameters",
                Translatable("Parameters for BigBlueButton"),
                [.. parameters.Select(DescribeParameter)]
            ),
            .. waitSections,
            .. dateSections,
            MeetingChangeKinds.Vocabulary.Export(visibleChanges),
            .. await ExportRecordingsAsync(meeting, cancellationToken),
        ];
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        if (await ReadAsync(await records.FindAsync(id, cancellationToken)) is not { } meeting)
        {
            return RecordTraces.None;
        }

        var links = await grains.GetMeetingGrain(meeting.Id).GetLinksAsync() ?? [];
        return new RecordTraces
        {
            MailIdPrefixes = [InvitationSender.GetMailIdPrefix(meeting.Id)],
            Webhooks = [new WebhookTrace("meeting.", "idempotentId", meeting.Content.IdempotentId)],
            Audit =
            [
                .. MeetingAuditSubjects.ListNames(meeting).Select(name => new AuditTrace(name)),
                .. links.Select(link => new AuditTrace(MeetingAuditSubjects.Link(link.Content.Id))),
            ],
        };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (await records.FindAsync(id, cancellationToken) is { } record)
        {
            await grains.GetMeetingGrain(record.Meeting).EraseAsync(record.Id);
        }

        return true;
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        if (await records.FindAsync(id, cancellationToken) is { } record)
        {
            await list.RemoveAsync(record.Meeting, cancellationToken);
        }
    }

    public async Task<IReadOnlyList<WithheldPart>> ListPartsAsync(string id, CancellationToken cancellationToken) =>
        await records.FindAsync(id, cancellationToken) is { } record
            ? [new(id, grains.GetMeetingGrain(record.Meeting).GetGrainId())]
            : [];

    private static bool IsFoundByModerator(MeetingDefinition content, PersonMatch match) =>
        match.IsMatch([content.AgentFullName ?? "", .. content.AgentParameters.Select(parameter => parameter.Value)])
        && !match.IsMatch([content.UserFullName ?? "", .. content.UserParameters.Select(parameter => parameter.Value)]);

    private static PersonalDataField[] DescribeForGuest(MeetingInfo meeting) =>
        [
            new("name", Translatable("Name"), meeting.Content.Name),
            new("idempotentId", Translatable("Identifier"), meeting.Content.IdempotentId),
            new("userFullName", Translatable("Name of the participant"), meeting.Content.UserFullName),
            .. DescribeTimes(meeting),
            new(
                "outcome",
                TranslatableIn("meeting", "Outcome"),
                meeting.Outcome?.GetCode(),
                meeting.Outcome?.GetLabel()
            ),
            new("cancellationReason", Translatable("Reason for the cancellation"), meeting.CancellationReason),
            new("metadata", Translatable("Details from the portal"), meeting.Content.Metadata),
        ];

    private static PersonalDataField[] DescribeForModerator(MeetingInfo meeting) =>
        [
            new("agentFullName", Translatable("Name of the moderator"), meeting.Content.AgentFullName),
            .. DescribeTimes(meeting),
        ];

    private static PersonalDataField[] DescribeTimes(MeetingInfo meeting) =>
        [
            new("notBefore", Translatable("Valid from"), meeting.Content.NotBefore),
            new("notAfter", Translatable("Valid until"), meeting.Content.NotAfter),
            new("createdAt", Translatable("Created"), meeting.Created),
            new("lastRunningAt", Translatable("Last used"), meeting.LastTimeRunning),
            new("closedAt", Translatable("Closed on"), meeting.Closed),
        ];

    private static PersonalDataField[] DescribeDate(EarlierDate date) =>
        [
            new("start", Translatable("Start"), date.Start),
            new("outcome", TranslatableIn("meeting", "Outcome"), date.Outcome.GetCode(), date.Outcome.GetLabel()),
        ];

    private static PersonalDataField[] DescribeParameter(MeetingParameter parameter) =>
        [new(parameter.Name, Label: null, parameter.Value)];

    private static PersonalDataField[] DescribeRecording(ServerRecording item) =>
        [
            new("startedAt", Translatable("Start"), item.Recording.StartedAt),
            new("endedAt", Translatable("End"), item.Recording.EndedAt),
            new("server", Translatable("Server"), item.Server),
        ];

    private static PersonalDataField[] DescribeServer(string server) => [new("server", Translatable("Server"), server)];

    /// <remarks>The playback URLs are left out, because they are credentials and show other people too.</remarks>
    private async Task<List<PersonalDataSection>> ExportRecordingsAsync(
        MeetingInfo meeting,
        CancellationToken cancellationToken
    )
    {
        var sections = new List<PersonalDataSection>();
        if (recordings is null)
        {
            return sections;
        }

        // A request can name many meetings, so do not wait for a timeout for each of them.
        var status = await grains.GetBbbServerGrain(meeting.Server).GetStatusAsync();
        var listed = await recordings.ListAsync(meeting, status.Answers ? null : meeting.Server, cancellationToken);
        if (listed.Items.Count > 0)
        {
            sections.Add(new("recordings", Translatable("Recordings"), [.. listed.Items.Select(DescribeRecording)]));
        }

        if (listed.UnreachableServers.Count > 0)
        {
            var title = Translatable("Servers that could not be asked for recordings");
            sections.Add(new("unreachableServers", title, [.. listed.UnreachableServers.Select(DescribeServer)]));
        }

        return sections;
    }

    /// <summary>Reads a meeting from its grain. Returns null if it is gone, or if the record is a link.</summary>
    private async Task<MeetingInfo?> ReadAsync(MeetingRecord? record)
    {
        if (record is null || await grains.GetMeetingGrain(record.Meeting).GetAsync() is not { } meeting)
        {
            return null;
        }

        return MeetingRecord.GetId(meeting.Id, MeetingRecord.NoLink, meeting.Created) == record.Id ? meeting : null;
    }
}
