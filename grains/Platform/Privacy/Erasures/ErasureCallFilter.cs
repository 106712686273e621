namespace Actors.Privacy;

/// <summary>
/// Drops reminders while the <see cref="RestoreGate"/> is closed, and lets only an erasure call the grains of
/// <see cref="WithheldRecords"/>.
/// </summary>
/// <remarks>A dropped tick comes again. One that waited would keep the erasure from calling its grain.</remarks>
internal sealed class ErasureCallFilter(RestoreGate gate, WithheldRecords withheld) : IIncomingGrainCallFilter
{
    private const string ErasureKey = "actors.erasure";

    /// <summary>
    /// Marks the grain calls of the calling method as an erasure's, including the calls that they cause.
    /// </summary>
    public static void MarkAsErasure() => RequestContext.Set(ErasureKey, value: true);

    public Task Invoke(IIncomingGrainCallContext context)
    {
        var isWithheld = withheld.Contains(context.TargetId);
        if (gate.IsOpen && !isWithheld)
        {
            return context.Invoke();
        }

        if (context.InterfaceMethod.DeclaringType == typeof(IRemindable))
        {
            context.Response = Orleans.Serialization.Invocation.Response.Completed;
            return Task.CompletedTask;
        }

        return isWithheld && RequestContext.Get(ErasureKey) is null
            ? Task.FromException(new DependencyUnavailableException("The record is withheld until it is erased."))
            : context.Invoke();
    }
}
