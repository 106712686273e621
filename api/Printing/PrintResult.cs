namespace Actors.Api.Printing;

/// <summary>The result of a print request: either the queued job, or a problem with an optional detail.</summary>
public sealed record PrintResult(Problem? Problem, LocalizableText? Detail = null, QueuedJob? Job = null)
{
    public bool IsWrongPin => Problem == PrintProblems.FilesNotFound;

    public IResult ToResult() => Problem!.ToResult(Detail);
}
