namespace Actors.Bench.Cluster;

/// <summary>One line of the scale-out table. CPU times are in microseconds, and costs are per confirmed scan.</summary>
internal sealed record ScaleOutResult(
    string Label,
    int SiloCount,
    double ScansPerSecond,
    double SiloCpu,
    double ApiCpu,
    double DatabaseCpu,
    double Statements,
    double Rows,
    int Unconfirmed
)
{
    public static readonly string TableHeader =
        $"{"per scan", -38} {"silos", 5} {"scans/s", 8} {"silos, us", 10} {"API, us", 8} "
        + $"{"database, us", 13} {"total, us", 10} {"statements", 11} {"rows", 6} {"unconfirmed", 12}";

    private double TotalCpu => SiloCpu + ApiCpu + DatabaseCpu;

    public string FormatLine() =>
        $"{Label, -38} {SiloCount, 5} {ScansPerSecond, 8:0} {SiloCpu, 10:0} {ApiCpu, 8:0} {DatabaseCpu, 13:0} "
        + $"{TotalCpu, 10:0} {Statements, 11:0.00} {Rows, 6:0.0} {Unconfirmed, 12}";

    public string FormatRatios(ScaleOutResult baseline) =>
        $"{Label, -38} {SiloCount} silos against {baseline.SiloCount}: "
        + $"throughput {ScansPerSecond / baseline.ScansPerSecond:0.00} x, "
        + $"CPU {TotalCpu / baseline.TotalCpu:0.00} x, statements {Statements / baseline.Statements:0.00} x";
}
