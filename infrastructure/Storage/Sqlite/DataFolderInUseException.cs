namespace Actors.Storage;

/// <summary>Thrown when another process has locked the data folder.</summary>
/// <param name="processId">The id of the process that holds the lock, or null if it is unknown.</param>
internal sealed class DataFolderInUseException(string path, int? processId)
    : IOException(
        $"The data folder {path} is in use by {(processId is { } pid ? $"process {pid}" : "another process")}. "
            + "Stop that process, or set a different Data:Path."
    );
