using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A sender's request for a refund.</summary>
/// <param name="Printout">The number of its printout, or null if its <paramref name="Job"/> had not ended.</param>
/// <param name="Answer">What staff have said, in the words of the API.</param>
internal sealed record Complaint(string Print, string Upload, int? Printout, string? Job, string Answer = "requested")
{
    public Printout? FindPrintout(Ledger ledger) =>
        Printout is { } number
            ? ledger.Printouts[number]
            : ledger.Printouts.Find(printout => printout.Job == Job && printout.Upload == Upload);

    public string GetStatus(Ledger ledger) => FindPrintout(ledger)?.IsRefunded is true ? "granted" : Answer;

    public bool IsErased(ShopWorld world) => world.Erased.Contains(world.Ledger.Get(Upload).Account);
}

/// <summary>Someone selects "Nothing came out". A stranger knows the PIN, and is a member too.</summary>
[Step("help desk", "PUT /api/print/files/{pin}/missing-prints/{printId}", Weight = 70)]
internal sealed record NothingCameOut(Document Document, bool ByStranger) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) =>
        world.HasFile(Document) && world.Ledger.Orders.Exists(order => order.Upload == GetUpload(world).Name);

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var upload = GetUpload(world);
        var ledger = world.Ledger;
        var file = await world.Public.GetJsonAsync($"/api/print/files/{upload.Pin}");
        var order = ledger.Orders.Find(order =>
            order.IsOpen && order.Upload == upload.Name && order.Job == file["job"]?.Text("id")
        );
        var charges = world.Desk[upload.Name].Row.Items("charges").ConvertAll(charge => charge.Text("id"));
        var print = file.Items("prints")
            .Where(print => print["refund"] is null)
            .Select(print => print.Text("id"))
            .FirstOrDefault(id => order is null == charges.Contains(id));
        if (print is null)
        {
            var isReported = ledger.Complaints.Exists(other => other.Job == order?.Job && other.Upload == upload.Name);
            Invariant.Holds("printing: an open job can be reported as missing", order is null || isReported, $"{file}");
            return Outcome.NoEffect;
        }

        var reply = await ReportAsync(world, $"/api/print/files/{upload.Pin}/missing-prints/{print}");
        Invariant.Holds("bystanders: only its sender can report a print", reply.IsSuccess != ByStranger, $"{reply}");
        if (ByStranger)
        {
            return Outcome.Refused;
        }

        var isWaiting =
            order is not null && ledger.Orders.TrueForAll(other => other.Job != order.Job || other.HasNotBegun);
        Invariant.Holds(
            "printing: a report cancels exactly a job that has not begun",
            reply.Json.Flag("isCancelled") == isWaiting,
            $"{order}: {reply}"
        );
        if (isWaiting)
        {
            ledger.SetState(order!.Job!, "cancelled");
            return Outcome.Done;
        }

        var printouts = ledger.Printouts.FindAll(printout => printout.Upload == upload.Name);
        var number = order is null ? printouts[charges.IndexOf(print)].Number : (int?)null;
        ledger.Complaints = ledger.Complaints.Add(new(print, upload.Name, number, order?.Job));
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

/// <summary>Staff answer the latest request about a document. It may be answered, or its file gone.</summary>
[Step(
    "help desk",
    "POST /api/print/desk/refund-requests/{printId}/grant",
    "POST /api/print/desk/refund-requests/{printId}/decline",
    Weight = 70
)]
internal sealed record AnswerRefundRequest(Document Document, bool Grants) : FileStep(Document)
{
    protected override bool IsPossibleIn(ShopWorld world) => FindComplaint(world) is not null;

    protected override async Task<Outcome> RunInAsync(ShopWorld world)
    {
        var ledger = world.Ledger;
        var complaint = FindComplaint(world)!;
        var wasGranted = complaint.GetStatus(ledger) is "granted";
        var mayDecline = !wasGranted && complaint.FindPrintout(ledger) is not null;
        var orders = ledger.Orders.FindAll(order => order.Job == complaint.Job);
        var wouldFreeOthers =
            complaint.FindPrintout(ledger) is null && orders.Count > 1 && orders.Exists(order => order.IsOpen);
        var reply = await world.Staff.PostAsync(
            $"/api/print/desk/refund-requests/{complaint.Print}/{(Grants ? "grant" : "decline")}"
        );
        if (Grants && wouldFreeOthers)
        {
            Invariant.Holds(
                "bystanders: a refund forgives only the print that staff saw",
                !reply.IsSuccess,
                $"{reply}"
            );
            return Outcome.Refused;
        }

        Invariant.Holds(
            "printing: only sheets that still count can be declined",
            reply.IsSuccess == (Grants || mayDecline),
            $"{reply}"
        );
        if (wasGranted || !reply.IsSuccess)
        {
            return Grants ? Outcome.NoEffect : Outcome.Refused;
        }

        ledger.Complaints = ledger.Complaints.Replace(
            complaint,
            complaint with
            {
                Answer = Grants ? "granted" : "declined",
            }
        );
        if (Grants && complaint.FindPrintout(ledger) is { } printout)
        {
            ledger.Refund(printout, world.Now);
        }
        else if (Grants)
        {
            ledger.SetState(complaint.Job!, "cancelled");
        }

        return Outcome.Done;
    }

    private Complaint? FindComplaint(ShopWorld world) =>
        world.Ledger.Complaints.FindLast(complaint =>
            world.Ledger.Get(complaint.Upload).Document == Document && !complaint.IsErased(world)
        );
}
