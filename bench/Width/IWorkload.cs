namespace Actors.Bench.Width;

/// <summary>Fills a new installation through its public interfaces, and measures each step.</summary>
/// <remarks><see cref="WidthBenchmark"/> runs every class that implements it, once for each size and version.</remarks>
internal interface IWorkload
{
    /// <summary>The name on the command line.</summary>
    string Name { get; }

    /// <summary>Further command-line settings of the API process.</summary>
    string[] Settings => [];

    Task RunAsync(Installation site);
}
