namespace Actors.Api.Tallying.Sources;

/// <summary>A bulk action that has been started, and its progress.</summary>
internal sealed record BulkActionState(BulkAction Action, WorkProgress Progress)
{
    public bool IsRunning => Progress.Status is not WorkStatus.Done;
}
