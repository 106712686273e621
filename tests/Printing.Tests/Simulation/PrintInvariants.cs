using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares the prints of one file, on its sender's phone and at the help desk, with the paper.</summary>
internal sealed class PrintInvariants(ShopWorld world, Upload upload, JsonNode phone, JsonNode desk)
{
    /// <summary>The phone lists this many prints that count, and as many others.</summary>
    private const int MaxOnPhone = 10;

    private readonly ImmutableList<Print> _prints = world.Ledger.Prints.FindAll(print => print.Upload == upload.Name);

    public void Check()
    {
        CheckCharges();
        _prints.ForEach(CheckPrint);
        CheckRefusals();
        CheckPhone();
        world.CheckSeparately(CheckLatest);
    }

    /// <summary>Returns the state of a print, in the words of the API.</summary>
    private static string GetState(Print print) =>
        print switch
        {
            { Terminal: Terminal.Windows, Stage: Stage.Over } => "taken",
            { Stage: Stage.Over } when print.Told == print.Sheets => "done",
            { IsWithdrawn: true } => "cancelled",
            { Stage: Stage.Over } => "failed",
            { Stage: Stage.Silent or Stage.Lost } => "unknown",
            { Stage: Stage.Stopped } => "stopped",
            { Stage: Stage.Printing } => "printing",
            _ => "queued",
        };

    private void CheckCharges()
    {
        var paper = _prints
            .Where(print => print.Told > 0)
            .Select(print => (print.Id, print.Told, print.Released, print.IsRefunded));
        var charges = desk.Items("charges")
            .Select(charge =>
                (charge.Text("id"), charge.Number("sheets"), charge.Number("released"), charge.Flag("isRefunded"))
            );
        Invariant.Agree(
            ShopInvariants.Charges,
            $"{upload.Name}: print, sheets, released, refunded",
            ("the paper", ShopInvariants.Join(paper)),
            ("the desk", ShopInvariants.Join(charges))
        );
    }

    private void CheckPrint(Print print)
    {
        var shown = desk.Items("prints").Find(shown => shown.Text("id") == print.Id);
        Invariant.Holds("views: staff see every print of a file", shown is not null, $"{print}");

        // The hourly clean-up decides when the day is over that a silent terminal has for its report.
        if (
            print is { IsOpen: true, Stage: Stage.Silent }
            && world.Now - print.BeganAt > TimeSpan.FromDays(1)
            && !shown.Flag("isOpen")
        )
        {
            print = print with { Stage = Stage.Lost };
            world.Ledger.Update(print);
        }

        Invariant.Holds(
            "views: a print is shown as its terminal and its people left it",
            GetState(print) == shown.Text("state"),
            $"{print}: {shown.ToJsonString()}"
        );
        Invariant.Agree(
            "views: a print is shown as its terminal and its people left it",
            $"{print}: ordered, printed, is open, can be cancelled, refund",
            (
                "the ledger",
                (print.Sheets, print.Told, print.IsOpen, print.IsIdle, print.IsRefunded ? "granted" : print.Complaint)
            ),
            (
                "the desk",
                (
                    shown.Number("ordered"),
                    shown.Number("printed"),
                    shown.Flag("isOpen"),
                    shown.Flag("canCancel"),
                    (string?)shown["refund"]
                )
            )
        );
    }

    private void CheckRefusals()
    {
        var others = desk.Items("prints").Where(shown => !_prints.Exists(print => print.Id == shown.Text("id")));
        foreach (var shown in others)
        {
            Invariant.Holds(
                ShopInvariants.PrintsOnce,
                !shown.Flag("isOpen") && shown.Number("printed") == 0,
                $"No one asked for {shown}"
            );
        }
    }

    private void CheckPhone()
    {
        const string invariant = "views: phone and help desk show the same prints";
        var all = desk.Items("prints");
        var listed = phone.Items("prints").Concat(phone.Items("uncountedPrints")).ToList();
        Invariant.Holds(invariant, listed.Count >= Math.Min(all.Count, MaxOnPhone), $"{phone}");
        foreach (var shown in listed)
        {
            Invariant.Holds(invariant, all.Exists(other => JsonNode.DeepEquals(other, shown)), $"{shown}: {desk}");
        }
    }

    private void CheckLatest()
    {
        var states = desk.Items("prints").ConvertAll(shown => shown.Text("state")).DefaultIfEmpty("");
        var inProgress = _prints.FindAll(print => print.Held > 0);
        Invariant.Holds(
            "views: the phone follows a print that is in progress",
            (inProgress.IsEmpty ? states : inProgress.Select(GetState)).Contains(phone["job"]?.Text("state") ?? ""),
            $"{ShopInvariants.Join(inProgress)}: {phone}"
        );

        // The help desk's row leaves out refusals.
        if (phone["job"]?.Text("reason") is "over-limit" or "guest-printing-off" or "membership-ended")
        {
            return;
        }

        Invariant.Agree(
            "views: phone and help desk say how a file's latest request went",
            upload.Name,
            ("the phone", phone["job"]?.Text("state") ?? ""),
            ("the desk", desk.Text("state"))
        );
    }
}
