using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>Finds the imports that are being undone.</summary>
public static class RunningUndos
{
    /// <summary>Returns the progress of the undo, or null if none is running.</summary>
    public static async Task<WorkProgress?> FindProgressAsync(this IImportUndoGrain undo)
    {
        var progress = await undo.GetProgressAsync();
        return progress.Status is WorkStatus.Done ? null : progress;
    }

    /// <inheritdoc cref="EnsureNoneAsync(ImmutableArray{Guid}, Func{Guid, IImportUndoGrain})"/>
    public static Task EnsureNoneAsync(ImmutableArray<UndoableImport> imports, Func<Guid, IImportUndoGrain> getGrain) =>
        EnsureNoneAsync(ImmutableArray.CreateRange(imports, import => import.Id), getGrain);

    /// <summary>Refuses a new import, because an undo would delete records that it reports as unchanged.</summary>
    /// <exception cref="ProblemException">One of the imports is being undone.</exception>
    public static async Task EnsureNoneAsync(ImmutableArray<Guid> imports, Func<Guid, IImportUndoGrain> getGrain)
    {
        var running = await FanOut.RunAndCountAsync(
            imports,
            FanOut.DefaultLimit,
            async import => await getGrain(import).FindProgressAsync() is not null,
            CancellationToken.None
        );
        if (running > 0)
        {
            throw new ProblemException(
                Problem.Busy,
                Translatable("An earlier import is still being undone. Import this file when that has finished.")
            );
        }
    }
}
