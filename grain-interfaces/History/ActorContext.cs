namespace Actors;

/// <summary>Carries the actor from where a change comes in to the grain that stores it.</summary>
/// <remarks>
/// It follows awaits and grain calls, and ends with the async method that sets it. It does not reach timers and
/// reminders, so work that continues in the background stores its actor and sets it again for each step.
/// </remarks>
public static class ActorContext
{
    private const string Key = "actors.actor";

    /// <summary>Who is acting. Without a request, that is Actors itself.</summary>
    public static Actor Current => RequestContext.Get(Key) as Actor ?? Actor.Product;

    /// <param name="actor">Null if it was not recorded.</param>
    public static void Set(Actor? actor) => RequestContext.Set(Key, actor ?? Actor.Unknown);

    /// <summary>Marks the current actor's next changes as part of an operation.</summary>
    public static void SetOperation(ParentOperation operation) => Set(Current.Through(operation));
}
