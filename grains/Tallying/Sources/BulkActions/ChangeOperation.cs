namespace Actors.Tallying.Sources;

/// <summary>Checks the selected attendees in or out, or edits their tickets.</summary>
internal sealed class ChangeOperation(
    IGrainFactory grains,
    Tickets tickets,
    AttendanceStore attendees,
    TimeProvider time
) : IBulkOperation
{
    public async Task ApplyAsync(BulkAction action, BulkStep step, CancellationToken cancellationToken)
    {
        // Read only the tickets that are changed at once, because a scanner may check an attendee in meanwhile.
        foreach (var turn in step.ListPending().Chunk(step.Concurrency))
        {
            await step.RunTogetherAsync(turn, ChangeTogetherAsync, cancellationToken);
        }

        async Task ChangeTogetherAsync(Guid[] ids)
        {
            var found = await attendees.FindAsync(action.Campaign, ids, cancellationToken);
            var byId = found.ToDictionary(attendee => attendee.Certificate.Id);
            await step.RunEachAsync(
                ids,
                async id => step.Record(await ChangeAsync(action, step.GetSelected(id), byId.GetValueOrDefault(id))),
                cancellationToken
            );
        }
    }

    private static Guid GetEventId(BulkAction action, Guid id) =>
        HashedUuid.Create(Encoding.UTF8.GetBytes($"{action.Id}:{id}"));

    private static BulkItem ToResult(Guid id, ScanAnswer? answer) =>
        answer switch
        {
            ScanAnswer.Admitted or ScanAnswer.Left => new(id, BulkOutcome.Done),
            ScanAnswer.Absent => new(id, BulkOutcome.Unchanged),
            _ => BulkItem.Refuse(id, answer ?? ScanAnswer.Unconfirmed),
        };

    private async Task<BulkItem> ChangeAsync(BulkAction action, BulkItem selected, Attendee? attendee)
    {
        var id = selected.Certificate;
        var command = action.Command;
        var item = BulkRules.DecideChange(command, id, attendee, time.GetUtcNow());

        // An earlier attempt may have made the change, and lost its result.
        var eventId = GetEventId(action, id);
        if (attendee?.Rows.FirstOrDefault(row => row.Scan.EventId == eventId) is { } earlier)
        {
            return ToResult(id, earlier.Scan.Answer);
        }

        if (selected.Revision is not null && item.Outcome is BulkOutcome.Unchanged)
        {
            return new(id, BulkOutcome.Done);
        }

        if (attendee is null || item.IsSettled())
        {
            return item;
        }

        // An action that is resumed late must not overwrite an edit that was made since the request.
        if (selected.Revision is not null && selected.Revision != item.Revision)
        {
            return BulkItem.RefuseEdited(id);
        }

        var change = command.Kind switch
        {
            BulkActionKind.CheckIn => ScanAsync(action, attendee, TallyEventType.Seen),
            BulkActionKind.CheckOut => ScanAsync(action, attendee, TallyEventType.Exit),
            BulkActionKind.ClearStay => ClearStayAsync(action, id),
            BulkActionKind.Block => EditAsync(attendee.Certificate, new(Blocked: true)),
            BulkActionKind.Unblock => EditAsync(attendee.Certificate, new(Blocked: false)),
            _ => EditAsync(
                attendee.Certificate,
                new(
                    Type: command.Type,
                    Validity: BulkRules.GetValidity(command, attendee.Certificate),
                    SessionId: command.SessionId,
                    Scope: command.Scope
                )
            ),
        };
        return await change;
    }

    private async Task<BulkItem> ClearStayAsync(BulkAction action, Guid id)
    {
        CampaignHint.Set(id, action.Campaign);
        var isCleared = await grains.GetCertificateGrain(id).ClearStayAsync(action.Campaign, action.Command.Zone);
        return new(id, isCleared ? BulkOutcome.Done : BulkOutcome.Unchanged);
    }

    private async Task<BulkItem> EditAsync(CertificateInfo ticket, TicketEdit edit)
    {
        var outcome = await tickets.ChangeAsync(ticket.Campaign, ticket.Id, edit);
        return outcome switch
        {
            { Status: SaveCertificateStatus.Saved, Certificate: { } saved } => new(
                ticket.Id,
                saved.Revision == ticket.Revision ? BulkOutcome.Unchanged : BulkOutcome.Done
            ),
            { Status: SaveCertificateStatus.Revoked } => BulkItem.Refuse(ticket.Id, ScanAnswer.Revoked),
            {
                Status: SaveCertificateStatus.UnknownSession
                    or SaveCertificateStatus.SessionCalledOff
                    or SaveCertificateStatus.FollowsPermit
            } => new(ticket.Id, BulkOutcome.Refused) { Rejection = outcome.Status },
            _ => throw new InvalidOperationException($"The edit was rejected: {outcome.Status}."),
        };
    }

    private async Task<BulkItem> ScanAsync(BulkAction action, Attendee attendee, TallyEventType type)
    {
        var id = attendee.Certificate.Id;
        var zone = action.Command.Zone;

        // An action that is resumed late must not overrule a door that has seen the attendee since the request.
        if (
            attendee.Rows.Any(row =>
                row.Scan.IsPassage && row.Scan.ZoneId == zone && row.Scan.Time > action.RequestedAt
            )
        )
        {
            return new(id, BulkOutcome.Unchanged);
        }

        // Phones compare times in milliseconds, and must put the scans in the same order as the certificate grain.
        var now = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
        var scan = Scan.CreateForStaff(GetEventId(action, id), action.Campaign, type, now) with
        {
            Zone = zone,
            Answer = ScanAnswer.Ask,
        };
        CampaignHint.Set(id, action.Campaign);
        var response = await grains.GetCertificateGrain(id).ScanAsync(scan);
        return ToResult(id, response?.Stored?.Answer);
    }
}
