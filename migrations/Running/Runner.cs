namespace Actors.Migrations;

/// <summary>Runs the steps that a database lacks, for a start and for a restore.</summary>
public static class Runner
{
    /// <summary>Runs the pending steps, and records them in the journal.</summary>
    /// <param name="connection">
    /// A connection with an open transaction, which the caller commits after the rebuilds. On SQLite, it is to
    /// <c>actors.db</c>, with <c>state.db</c> attached as <c>orleans</c>.
    /// </param>
    /// <param name="onStep">Called before each step.</param>
    /// <returns>The names of what today's code must rebuild.</returns>
    public static IReadOnlySet<string> Run(
        DbConnection connection,
        StoredFormat format,
        IUpgradeHost host,
        Action<StepProgress> onStep
    )
    {
        var data = new StoredData(connection, host);
        foreach (var (index, step) in format.Pending.Index())
        {
            onStep(new(index + 1, format.Pending.Length, step.Id));
            step.Run(data);
        }

        Journal.Write(data, Chain.Steps.Select(step => step.Id), Chain.Steps[^1].Id);
        return data.Rebuilds;
    }
}

/// <summary>The step that is running.</summary>
/// <param name="Number">Its position among the pending steps, from 1.</param>
public sealed record StepProgress(int Number, int Count, string Id);
