namespace Actors.Api.Printing;

/// <summary>The result of a print request: either the queued job, or a problem with optional custom messages.</summary>
internal sealed record PrintResult(
    Problem? Problem,
    string? English = null,
    string? Russian = null,
    QueuedJob? Job = null
)
{
    public bool IsWrongPin => Problem == PrintProblems.FilesNotFound;

    public IResult ToResult() => Russian is null ? Problem!.ToResult(English) : Problem!.ToResult(English!, Russian);
}
