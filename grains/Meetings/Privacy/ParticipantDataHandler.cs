using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>
/// Finds, exports and erases the holders of personal links, and the people who attended through a shared link.
/// </summary>
internal sealed class ParticipantDataHandler(
    MeetingRecordIndex records,
    MeetingList list,
    MeetingHistory history,
    IGrainFactory grains,
    TimeProvider time
) : IPersonalDataHandler
{
    public const string KindName = "meeting-participant";

    public string Kind => KindName;

    public LocalizableText Title => Translatable("Meeting participant");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var found = new List<PersonalRecord>();
        foreach (var record in await records.SearchLinksAsync(query, cancellationToken))
        {
            if (await ReadAsync(record) is { } participant)
            {
                var link = participant.Link?.Content;
                var identifiers = new[] { link?.Email, link?.User }.OfType<string>().ToList();
                var name = link?.Name ?? participant.Attendance!.Name;
                found.Add(
                    new($"{record.Id}", name, [participant.Meeting.Name, .. identifiers], identifiers)
                    {
                        Consequence = participant.HasUsableLink(time.GetUtcNow())
                            ? query.Language.L("Erasing revokes the link to {meeting}.", participant.Meeting.Name)
                            : null,
                    }
                );
            }
        }

        return found;
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        var record = await records.FindAsync(id, cancellationToken);
        if (record is null || await ReadAsync(record) is not { } participant)
        {
            return null;
        }

        var sections = new List<PersonalDataSection>();
        if (participant.Link is { } link)
        {
            sections.Add(new("link", Title, [DescribeLink(participant.Meeting, link)]));
            var changes = await history.ListAsync(record.Meeting, link.GetNumber(), cancellationToken);
            sections.Add(MeetingChangeKinds.Vocabulary.Export(changes));
        }

        if (participant.Attendance is { } entry)
        {
            var title = TranslatableIn("meeting", "Attendance");
            sections.Add(new("attendance", title, [DescribeAttendance(participant.Meeting, entry)]));
        }

        if (participant.Waits.Count > 0)
        {
            sections.Add(DescribeWaits(participant.Waits));
        }

        return sections;
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var record = await records.FindAsync(id, cancellationToken);
        if (record is null || await ReadAsync(record) is not { Link: { } link })
        {
            return RecordTraces.None;
        }

        // The grain replaces the hosts' waiting invitations, which name the guests. The hosts' emails about a
        // decline have the prefix of the guest's link.
        return new RecordTraces
        {
            MailIdPrefixes = [InvitationSender.GetMailIdPrefix(record.Meeting, link.GetNumber(), link.Created)],
            MailRecipients = link.Content.Email is { } address ? [address] : [],
            Webhooks = [new WebhookTrace("meeting.", "participant", DeclineReporter.GetParticipantId(record.Id))],
            Audit = [new AuditTrace(MeetingAuditSubjects.Link(link.Content.Id))],
        };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (await records.FindAsync(id, cancellationToken) is { } record)
        {
            await grains.GetMeetingGrain(record.Meeting).EraseLinkAsync(record.Id);
        }

        return true;
    }

    /// <remarks>The whole meeting is withheld, because its state and its row in the list name the person.</remarks>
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

    public static PersonalDataSection DescribeWaits(IEnumerable<MeetingWait> waits) =>
        new("waits", TranslatableIn("meeting", "Waits"), [.. waits.Select(DescribeWait)]);

    private static PersonalDataField[] DescribeWait(MeetingWait wait) =>
        [
            new("from", Translatable("Start"), wait.From),
            new("until", Translatable("End"), wait.Until),
            new("couldNotConnect", TranslatableIn("meeting outcome", "Could not connect"), wait.CouldNotConnect),
        ];

    /// <remarks>
    /// A meeting's name and the reason for its cancellation are about its guests, so a host gets neither.
    /// </remarks>
    private static PersonalDataField[] DescribeLink(MeetingDefinition meeting, LinkInfo link) =>
        [
            new("meeting", Translatable("Meeting"), link.Content.Role is MeetingRole.Agent ? null : meeting.Name),
            new("id", Translatable("Identifier"), link.Content.Id),
            new("name", Translatable("Name"), link.Content.Name),
            new("email", Translatable("Email"), link.Content.Email),
            new("user", Translatable("User ID"), link.Content.User),
            new("moderator", Translatable("Moderator"), link.Content.Role is MeetingRole.Agent),
            new("language", Translatable("Language"), link.Content.Locale),
            new("notBefore", Translatable("Valid from"), link.Content.NotBefore),
            new("notAfter", Translatable("Valid until"), link.Content.NotAfter),
            new("createdAt", Translatable("Created"), link.Created),
            new("invitedAt", Translatable("Invited on"), link.Invited),
            new("firstUsedAt", Translatable("First joined"), link.FirstUsed),
            new("joinCount", Translatable("Times joined"), link.Joined),
            new("revokedAt", Translatable("Revoked on"), link.Revoked),
            new("declinedAt", Translatable("Declined on"), link.Declined),
            new(
                "cancellationReason",
                Translatable("Reason for the cancellation"),
                link.Content.Role is MeetingRole.Agent ? null : link.CancellationReason
            ),
        ];

    private static PersonalDataField[] DescribeAttendance(MeetingDefinition meeting, AttendanceEntry entry) =>
        [
            new("meeting", Translatable("Meeting"), entry.IsModerator ? null : meeting.Name),
            new("name", Translatable("Name"), entry.Name),
            new("moderator", Translatable("Moderator"), entry.IsModerator),
            new("firstSeenAt", Translatable("First joined"), entry.FirstSeen),
            new("lastSeenAt", TranslatableIn("meeting", "Last present"), entry.LastSeen),
            new("durationSeconds", Translatable("Time attended, in seconds"), (long)entry.Duration.TotalSeconds),
        ];

    /// <summary>Reads a person from the meeting's grain. Returns null if the record no longer exists.</summary>
    private async Task<Participant?> ReadAsync(MeetingRecord? record)
    {
        if (record is null)
        {
            return null;
        }

        var grain = grains.GetMeetingGrain(record.Meeting);
        if (await grain.GetAsync() is not { } meeting || await grain.GetLinksAsync() is not { } links)
        {
            return null;
        }

        var link = links.FirstOrDefault(candidate =>
            candidate.GetNumber() == record.Link
            && MeetingRecord.GetId(record.Meeting, record.Link, candidate.Created) == record.Id
        );
        var attendance = await grains.GetMeetingGrain(record.Meeting).GetAttendanceAsync();
        var entry = attendance.FirstOrDefault(candidate => candidate.Id == record.Id);
        var waits = (await grain.GetWaitsAsync()).Where(wait => wait.LinkNumber == link?.GetNumber()).ToList();
        return link is null && entry is null
            ? null
            : new Participant(meeting.Content, meeting.Closed, link, entry, waits);
    }

    private sealed record Participant(
        MeetingDefinition Meeting,
        DateTimeOffset? Closed,
        LinkInfo? Link,
        AttendanceEntry? Attendance,
        List<MeetingWait> Waits
    )
    {
        public bool HasUsableLink(DateTimeOffset now)
        {
            var hasExpired = Meeting.NotAfter <= now || Link?.Content.NotAfter <= now;
            return Link is { Revoked: null } && Closed is null && !hasExpired;
        }
    }
}
