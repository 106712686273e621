using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>What a file says about a person's ticket number.</summary>
internal enum Row
{
    Usual,
    Cancelled,
    CancelledAndRevoked,
    OtherHolder,
}

/// <summary>Staff preview and import a file with one row.</summary>
[Step("import", "POST /api/campaigns/{slug}/import", Weight = 50)]
internal sealed record Import(Person Person, Slot Slot, Row Row) : PersonalStep(Person)
{
    private string Number => $"T-10{(int)Person}";

    protected override bool IsPossibleIn(FairWorld world) =>
        world.FindSession(Slot) is not null
        && (Row is Row.Usual || world.Views.Tickets.Exists(ticket => ticket.Line.Text("reference") == Number));

    protected override async Task<Outcome> ActAsync(FairWorld world)
    {
        var holder = Row is Row.OtherHolder ? (Person)(((int)Person + 1) % Enum.GetValues<Person>().Length) : Person;
        var status = Row is Row.Cancelled or Row.CancelledAndRevoked ? "Cancelled" : "Paid";
        var session = world.FindSession(Slot)!;
        var file = $"Ticket number,Name,Email,Status\n{Number},{holder.GetName()},{holder.GetEmail()},{status}";
        if (world.Setup.HasSessions)
        {
            file = $"{file.Replace("\n", ",Session\n", StringComparison.Ordinal)},{session.Id}";
        }

        var url = $"{FairWorld.Event}/import?suggestions=true&revoke={Row is Row.CancelledAndRevoked}";
        var preview = await world.Staff.PostAsync($"{url}&preview=true", new StringContent(file));
        var reply = await world.Staff.PostAsync(url, new StringContent(file));
        if (!reply.IsSuccess)
        {
            return reply.Outcome;
        }

        Invariant.Agree(
            "views: an import does what its preview said",
            "counts",
            ("the preview", preview.Json.Text("counts")),
            ("the import", reply.Json.Text("counts"))
        );
        if (reply.Json["id"] is null)
        {
            return Outcome.NoEffect;
        }

        var formerHolders = world
            .Views.Tickets.Where(ticket => ticket.Line.Text("reference") == Number)
            .Select(ticket => $"{ticket.Owner}");
        world.Decisions.About([holder, .. formerHolders]);
        world.Decisions.CanBeUndoneWith(reply.Json.Text("id"));
        world.Inboxes.Erased.Remove(holder);

        // Without sessions, the sign-up guide says that imported tickets can exceed the limit. With them, the
        // preview warns with session_overbooked or session_over.
        world.Places.MayOverbook =
            !world.Setup.HasSessions
            || preview.Json.Text("warnings").Contains("session_over", StringComparison.Ordinal);

        // The import guide says that a change by staff, such as lifting a block, is kept with a warning.
        if (status is "Cancelled" && !preview.Json.Text("warnings").Contains("change_kept", StringComparison.Ordinal))
        {
            world.Expect(() =>
                Invariant.Holds(
                    "withdrawals: a cancelled row leaves no usable ticket",
                    !world.Views.Tickets.Exists(ticket => ticket.IsUsable && ticket.Line.Text("reference") == Number),
                    $"{reply}"
                )
            );
        }

        return Outcome.Done;
    }
}

/// <summary>Staff undo the latest import.</summary>
[Step("import", "POST /api/campaigns/{slug}/imports/{importId}/undo", Weight = 30)]
internal sealed record UndoImport : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Decisions.UndoIds.Count > 0;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var id = world.Decisions.UndoIds[^1];
        var url = $"{FairWorld.Event}/imports/{id}/undo";
        var preview = await world.Staff.PostAsync($"{url}?preview=true");
        var reply = await world.Staff.PostAsync(url);
        if (!reply.IsSuccess)
        {
            return reply.Outcome;
        }

        world.Places.MayOverbook = !world.Setup.HasSessions || preview.Json.Items("overbooked").Count > 0;
        preview.Json["overbooked"] = new JsonArray();
        Invariant.Agree(
            "views: an undo does what its preview said",
            "the report",
            ("the preview", preview.Json.ToJsonString()),
            ("the undo", reply.Json.ToJsonString())
        );
        world.Decisions.Undo(id);
        foreach (var kept in reply.Json["kept"]!.Items("items"))
        {
            CheckReason(world, id, world.Views.FindTicket(kept.Text("certificateId")), kept.Text("reason"));
        }

        return Outcome.Done;
    }

    /// <summary>An undo may keep a ticket that was scanned, ticked in the register, emailed or given a new code.</summary>
    private static void CheckReason(FairWorld world, string importId, TicketView? ticket, string reason)
    {
        var codes = world.Views.Tickets.FindAll(other => other.Chain == ticket?.Chain);
        var wasScanned = ticket is not null && world.Doors.FindLast(ticket) is not null;
        var wasTicked = ticket is not null && world.Attendance.FindTick(ticket) is not null;
        var wasMailed = world.Mail.IsDown || codes.Exists(code => world.Inboxes.TicketLinks.ContainsKey(code.Id));
        if (wasScanned || wasTicked || wasMailed || codes.Count > 1 || reason is "erased" or "unscheduled")
        {
            world.KeptByUndo.UnionWith(codes.Select(code => $"{code.Owner}"));
        }

        Invariant.Holds(
            "undo: only a call-off or a deletion unschedules a ticket",
            reason is not "unscheduled"
                || world.Views.Sessions.Exists(session => session.IsCalledOff)
                || (world.Setup.HasSessions && world.Views.Sessions.Count < world.SessionIds.Count),
            $"{ticket}"
        );
        var wasEdited = codes.Count > 1 || world.Decisions.WasDecidedSince(importId, $"{ticket?.Owner}");
        var hasMoved = world.Doors.FormerEnds.Count > 0;
        world.CheckSeparately(() =>
            Invariant.Holds(
                "undo: following a session is no edit",
                reason is not "edited" || wasEdited || !hasMoved,
                $"{ticket}"
            )
        );
    }
}
