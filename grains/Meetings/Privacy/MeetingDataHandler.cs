using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>
/// Finds, exports and erases whole meetings whose own texts name a person, such as "Appointment with Marie Dupont".
/// </summary>
/// <param name="recordings">Null in a host that has no access to BigBlueButton.</param>
internal sealed class MeetingDataHandler(
    MeetingRecordIndex records,
    IGrainFactory grains,
    TimeProvider time,
    MeetingRecordings? recordings = null
) : IPersonalDataHandler
{
    public const string KindName = "meeting";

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
                found.Add(
                    new($"{record.Id}", content.Name, [.. details.OfType<string>()], Identifiers: [])
                    {
                        Consequence = hasEnded ? null : query.Language.L("Erasing ends this meeting for everyone."),
                    }
                );
            }
        }

        return found;
    }

    /// <remarks>The export has no personal links, because they belong to other people too.</remarks>
    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (await ReadAsync(await records.FindAsync(id, cancellationToken)) is not { } meeting)
        {
            return null;
        }

        var content = meeting.Content;
        PersonalDataField[] fields =
        [
            new("name", Translatable("Name"), content.Name),
            new("idempotentId", Translatable("Identifier"), content.IdempotentId),
            new("userFullName", Translatable("Name of the participant"), content.UserFullName),
            new("agentFullName", Translatable("Name of the moderator"), content.AgentFullName),
            new("notBefore", Translatable("Valid from"), content.NotBefore),
            new("notAfter", Translatable("Valid until"), content.NotAfter),
            new("createdAt", Translatable("Created"), meeting.Created),
            new("lastRunningAt", Translatable("Last used"), meeting.LastTimeRunning),
            new("closedAt", Translatable("Closed on"), meeting.Closed),
            new(
                "outcome",
                TranslatableIn("meeting", "Outcome"),
                meeting.Outcome?.GetCode(),
                meeting.Outcome?.GetLabel()
            ),
            new("cancellationReason", Translatable("Reason for the cancellation"), meeting.CancellationReason),
            new("metadata", Translatable("Details from the portal"), content.Metadata),
        ];
        var parameters = content.CreateParameters.Concat(content.UserParameters).Concat(content.AgentParameters);
        var waits = await grains.GetMeetingGrain(meeting.Id).GetWaitsAsync();
        var sharedWaits = waits.Where(wait => wait.LinkNumber == MeetingRecord.NoLink).ToList();
        PersonalDataSection[] waitSections =
            sharedWaits.Count == 0 ? [] : [ParticipantDataHandler.DescribeWaits(sharedWaits)];
        return
        [
            new PersonalDataSection("meeting", Translatable("Meeting"), [fields]),
            new PersonalDataSection(
                "parameters",
                Translatable("Parameters for BigBlueButton"),
                [.. parameters.Select(DescribeParameter)]
            ),
            .. waitSections,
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
        var list = await recordings.ListAsync(meeting, status.Answers ? null : meeting.Server, cancellationToken);
        if (list.Items.Count > 0)
        {
            sections.Add(new("recordings", Translatable("Recordings"), [.. list.Items.Select(DescribeRecording)]));
        }

        if (list.UnreachableServers.Count > 0)
        {
            var title = Translatable("Servers that could not be asked for recordings");
            sections.Add(new("unreachableServers", title, [.. list.UnreachableServers.Select(DescribeServer)]));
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
