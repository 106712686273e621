namespace Actors.ApiKit.Simulation;

/// <summary>A line of <c>GET /api/reports</c>.</summary>
/// <param name="Name">The names of its module and itself, such as <c>meetings.held</c>.</param>
/// <param name="Months">Its values by the first day of each month. Null means unknown.</param>
internal sealed record ReportedFigure(string Name, double? Value, Dictionary<DateOnly, double?> Months)
{
    public static async Task<List<ReportedFigure>> ReadAsync(Client staff, ReportPeriod period)
    {
        var report = await staff.GetJsonAsync($"/api/reports?from={period.From:O}&to={period.To:O}");
        return
        [
            .. from module in report.Items("modules")
            from figure in module.Items("figures")
            select new ReportedFigure(
                $"{module["name"]}.{figure["name"]}",
                (double?)figure["value"],
                period
                    .SplitByMonth()
                    .Zip(figure["months"]!.AsArray())
                    .ToDictionary(month => month.First.From, month => (double?)month.Second)
            ),
        ];
    }
}
