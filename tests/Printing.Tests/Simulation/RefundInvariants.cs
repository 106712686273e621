using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares the refunds that the help desk, the members' panels and the report show.</summary>
internal sealed class RefundInvariants(ShopWorld world)
{
    private Ledger Ledger => world.Ledger;

    public async Task CheckAsync()
    {
        await CheckRequestsAsync();
        await CheckMembersAsync();
        await CheckReportAsync();
    }

    private async Task CheckRequestsAsync()
    {
        var complaints = Ledger.Prints.FindAll(print =>
            print.Complaint is not null && !world.Erased.Contains(print.Account)
        );
        foreach (var isAnswered in (bool[])[false, true])
        {
            var rows = (await world.Staff.GetJsonAsync($"/api/print/desk/refund-requests?answered={isAnswered}")).Items(
                "items"
            );
            var expected = complaints
                .Where(print => print.Complaint is "requested" != isAnswered)
                .Select(print => (print.Id, print.Complaint));
            Invariant.Agree(
                "views: staff see each request for a refund once, with its answer",
                isAnswered ? "answered" : "open",
                ("the senders", ShopInvariants.Join(expected)),
                ("the desk", ShopInvariants.Join(rows.Select(row => (row.Text("id"), row.Text("status")))))
            );
        }
    }

    private async Task CheckMembersAsync()
    {
        foreach (var account in world.Members.Select(member => member.Text("id")))
        {
            var rows = (await world.Staff.GetJsonAsync($"/api/print/members/by-id/{account}/prints")).Items("items");
            var charged = rows.Where(row => row.Number("printed") > 0);
            var prints = Ledger.Charged.Where(print => print.Account == account);
            Invariant.Agree(
                ShopInvariants.Charges,
                $"member {account}: sheets, refunded",
                ("the paper", ShopInvariants.Join(prints.Select(print => (print.Told, print.IsRefunded)))),
                (
                    "the panel",
                    ShopInvariants.Join(charged.Select(row => (row.Number("printed"), row.Text("refund") is "granted")))
                )
            );
        }
    }

    private async Task CheckReportAsync()
    {
        var report = await world.Staff.GetJsonAsync($"/api/print/report?from={world.Setup.FirstDay:O}");
        var shown = report
            .Items("months")
            .SelectMany(month =>
                month
                    .Items("terminals")
                    .Select(row => ($"{month["month"]} {row["key"]}", row.Number("sheets"), row.Number("refunded")))
            );
        var printed = Ledger
            .Charged.GroupBy(print =>
                $"{Allowances.GetDay(print.CountsAt):yyyy-MM}-01 {world.GetDevice(print.Terminal).Id}"
            )
            .Select(row =>
                (row.Key, row.Sum(print => print.Told), row.Where(print => print.IsRefunded).Sum(print => print.Told))
            );
        Invariant.Agree(
            ShopInvariants.Charges,
            "sheets and refunded sheets by month and terminal",
            ("the paper", ShopInvariants.Join(printed)),
            ("the report", ShopInvariants.Join(shown))
        );
    }
}
