using Actors.Api.Printing;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Dates uploads by the world's clock. The hourly job would delete them for the file system's date.</summary>
internal sealed class ClockedFileStore(IFileStore inner, TimeProvider time) : IFileStore
{
    public string SpoolFolder => inner.SpoolFolder;

    public static void AddTo(IServiceCollection services, TimeProvider clock)
    {
        var store = services.Last(service => service.ServiceType == typeof(IFileStore));
        services.AddSingleton<IFileStore>(provider => new ClockedFileStore(
            (IFileStore)store.ImplementationFactory!(provider),
            clock
        ));

        // It would take an upload in progress for months old, because the file system keeps real time.
        services.Remove(
            services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(SpoolCleanUp))
        );
    }

    public ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken)
    {
        File.SetLastWriteTimeUtc(path, time.GetUtcNow().UtcDateTime);
        return inner.SaveAsync(name, path, cancellationToken);
    }

    public ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken) =>
        inner.OpenAsync(name, cancellationToken);

    public ValueTask DeleteAsync(string name, CancellationToken cancellationToken) =>
        inner.DeleteAsync(name, cancellationToken);

    public ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        inner.DeleteOldAsync(before, cancellationToken);
}
