using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Staff refund a print that counts or will count, on the page of its file or by its own ID.</summary>
[Step(
    "help desk",
    "PUT /api/print/desk/prints/{printId}/refund",
    "PUT /api/print/desk/files/{fileId}/refunds/{printId}",
    Weight = 60
)]
internal sealed record Refund(Document Document, bool Oldest, bool ByFile) : PrintStep(Document, Oldest)
{
    /// <summary>Notes a refund, which ends the print and answers a request for one.</summary>
    public static void Record(ShopWorld world, Print print)
    {
        world.Past.MayCorrect(print.CountsAt);
        world.Withdrawals.Withdraw(print);
        world.Ledger.Update(
            other => other.Id == print.Id,
            own => own with { RefundedAt = world.Now, Complaint = own.Complaint is null ? null : "granted" }
        );
    }

    protected override bool Suits(ShopWorld world, Print print) =>
        print is { Counts: true, IsRefunded: false } && (!ByFile || world.IsLive(world.Ledger.Get(print.Upload)));

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var print = FindPrint(world)!;
        var path = ByFile
            ? $"{world.GetDeskPath(Document)}/refunds/{print.Id}"
            : $"/api/print/desk/prints/{print.Id}/refund";
        Record(world, print);
        return (await world.Staff.PutAsync(path)).Required().Outcome;
    }
}

/// <summary>Someone selects "Nothing came out". A stranger knows the PIN, and is a member too.</summary>
[Step("help desk", "PUT /api/print/files/{pin}/missing-prints/{printId}", Weight = 70)]
internal sealed record NothingCameOut(Document Document, bool Oldest, bool ByStranger) : PrintStep(Document, Oldest)
{
    protected override bool Suits(ShopWorld world, Print print) =>
        print is { Counts: true, IsRefunded: false, Complaint: null } && world.IsLive(world.Ledger.Get(print.Upload));

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var print = FindPrint(world)!;
        var pin = world.Ledger.Get(print.Upload).Pin;
        var reply = await ReportAsync(world, $"/api/print/files/{pin}/missing-prints/{print.Id}");
        Invariant.Holds("bystanders: only its sender can report a print", reply.IsSuccess != ByStranger, $"{reply}");
        if (ByStranger)
        {
            return Outcome.Refused;
        }

        Invariant.Holds(
            "printing: a report cancels exactly a print that has not begun",
            reply.Json.Flag("isCancelled") == print.HasNotBegun,
            $"{print}: {reply}"
        );
        if (print.HasNotBegun)
        {
            world.Withdrawals.Withdraw(print);
        }
        else
        {
            world.Ledger.Update(print with { Complaint = "requested" });
        }

        return Outcome.Done;
    }

    private Task<Reply> ReportAsync(ShopWorld world, string path)
    {
        var owner = ShopWorld.GetOwner(Document);
        var stranger = owner is Person.Ada ? Person.Bob : Person.Ada;
        var identity = (ByStranger ? stranger : owner) is { } person ? world.GetIdentity(person) : null;
        var phone = ByStranger ? world.Public : world.GetPhone(Document);
        return phone.PutAsync(path, new { identity?.Surname, number = identity?.UnionNumber });
    }
}

/// <summary>Staff answer a request about a document. It may be answered, or its file gone.</summary>
[Step(
    "help desk",
    "POST /api/print/desk/refund-requests/{printId}/grant",
    "POST /api/print/desk/refund-requests/{printId}/decline",
    Weight = 70
)]
internal sealed record AnswerRefundRequest(Document Document, bool Oldest, bool Grants) : PrintStep(Document, Oldest)
{
    protected override bool Suits(ShopWorld world, Print print) => print.Complaint is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var print = FindPrint(world)!;
        var reply = await world.Staff.PostAsync(
            $"/api/print/desk/refund-requests/{print.Id}/{(Grants ? "grant" : "decline")}"
        );
        Invariant.Holds(
            "printing: only a charge that is complete and still counts can be declined",
            reply.IsSuccess == (Grants || print is { Told: > 0, Held: 0, IsRefunded: false }),
            $"{print}: {reply}"
        );
        if (print.IsRefunded || !reply.IsSuccess)
        {
            return Grants ? Outcome.NoEffect : Outcome.Refused;
        }

        if (Grants)
        {
            Refund.Record(world, print);
        }
        else
        {
            world.Ledger.Update(print with { Complaint = "declined" });
        }

        return Outcome.Done;
    }
}
