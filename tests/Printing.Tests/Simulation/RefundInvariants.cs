using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares the refunds that senders, the help desk, the members' panels and the report show.</summary>
internal sealed class RefundInvariants(ShopWorld world)
{
    private Ledger Ledger => world.Ledger;

    public async Task CheckAsync()
    {
        await CheckRequestsAsync();
        await CheckMembersAsync();
        await CheckReportAsync();
    }

    private static string Join<T>(IEnumerable<T> items) =>
        string.Join(" | ", items.Select(item => $"{item}").Order(StringComparer.Ordinal));

    private async Task CheckRequestsAsync()
    {
        var complaints = Ledger.Complaints.FindAll(complaint => !complaint.IsErased(world));
        foreach (var isAnswered in (bool[])[false, true])
        {
            var rows = (await world.Staff.GetJsonAsync($"/api/print/desk/refund-requests?answered={isAnswered}")).Items(
                "items"
            );
            var expected = complaints
                .Select(complaint => (complaint.Print, Status: complaint.GetStatus(Ledger)))
                .Where(complaint => complaint.Status is "requested" != isAnswered);
            Invariant.Agree(
                "views: staff see each request for a refund once, with its answer",
                isAnswered ? "answered" : "open",
                ("the senders", Join(expected)),
                ("the desk", Join(rows.Select(row => (row.Text("id"), row.Text("status")))))
            );
        }

        foreach (var complaint in complaints.Where(complaint => world.IsLive(Ledger.Get(complaint.Upload))))
        {
            var file = await world.Public.GetJsonAsync($"/api/print/files/{Ledger.Get(complaint.Upload).Pin}");
            var print = file.Items("prints").Find(print => print.Text("id") == complaint.Print);
            Invariant.Agree(
                "views: a sender sees the answer to a request for a refund",
                complaint.Upload,
                ("staff", complaint.GetStatus(Ledger)),
                ("the phone", print?.Text("refund") ?? "missing")
            );
        }
    }

    private async Task CheckMembersAsync()
    {
        var uncharged = Ledger
            .Complaints.Where(complaint => complaint.FindPrintout(Ledger) is null)
            .Select(complaint => complaint.Print)
            .ToHashSet();
        foreach (var account in world.Members.Select(member => member.Text("id")))
        {
            var rows = (await world.Staff.GetJsonAsync($"/api/print/members/by-id/{account}/prints")).Items("items");
            var charged = rows.Where(row => !uncharged.Contains(row.Text("id")));
            var printouts = Ledger.Printouts.Where(printout => printout.Account == account);
            Invariant.Agree(
                ShopInvariants.Charges,
                $"member {account}: sheets, refunded",
                ("the paper", Join(printouts.Select(printout => (printout.Sheets, printout.IsRefunded)))),
                ("the panel", Join(charged.Select(row => (row.Number("sheets"), row.Text("refund") is "granted"))))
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
            .Printouts.GroupBy(printout =>
                $"{Allowances.GetDay(printout.At):yyyy-MM}-01 {world.GetDevice(printout.Terminal).Id}"
            )
            .Select(row =>
                (
                    row.Key,
                    row.Sum(printout => printout.Sheets),
                    row.Where(printout => printout.IsRefunded).Sum(printout => printout.Sheets)
                )
            );
        Invariant.Agree(
            ShopInvariants.Charges,
            "sheets and refunded sheets by month and terminal",
            ("the paper", Join(printed)),
            ("the report", Join(shown))
        );
    }
}
