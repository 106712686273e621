namespace Actors.Silo.Hosting;

/// <summary>
/// Converts <see cref="DependencyUnavailableException"/> to a plain <see cref="IOException"/> when it leaves a grain,
/// and converts it back for the caller.
/// </summary>
/// <remarks>
/// Version 0.1.0 cannot deserialize DependencyUnavailableException. Without this filter, an outage during a rolling
/// upgrade would cause 500 responses, and queues would skip items instead of retrying them. For the same reason, a call
/// that an older silo cannot read is reported as an outage.
/// </remarks>
internal sealed class OutageCallFilter : IIncomingGrainCallFilter, IOutgoingGrainCallFilter
{
    /// <summary>Returns an equivalent exception that every version can deserialize.</summary>
    public static IOException ToPlainIOException(IOException exception)
    {
        var cause = exception.InnerException;
        while (cause is DependencyUnavailableException)
        {
            cause = cause.InnerException;
        }

        return new IOException(exception.Message, cause);
    }

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        try
        {
            await context.Invoke();
        }
        catch (DependencyUnavailableException exception)
        {
            throw ToPlainIOException(exception);
        }
    }

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        try
        {
            await context.Invoke();
        }
        catch (IOException exception) when (exception.GetType() == typeof(IOException))
        {
            throw new DependencyUnavailableException(exception.Message, exception);
        }
        catch (TypeLoadException exception)
        {
            // A gateway reads every call that it forwards, so this happens even if an upgraded silo hosts the grain.
            throw new OrleansException("A silo of an older version cannot read this call.", exception);
        }
        catch (OperationCanceledException exception)
            when (!context.TargetId.IsSystemTarget() && !context.Request.GetCancellationToken().IsCancellationRequested)
        {
            // Orleans cancels a call that expires while its grain is being placed. The caller did not ask for that, and
            // must not mistake it for its own shutdown.
            throw new TimeoutException($"A silo gave up the call: {exception.Message}", exception);
        }
    }
}
