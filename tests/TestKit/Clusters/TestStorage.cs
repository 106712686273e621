using Actors.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.TestKit;

/// <summary>
/// Creates SQLite databases for tests by copying a template. Running the schema migrations for each test would take
/// longer than the test itself.
/// </summary>
public static class TestStorage
{
    private static readonly ConcurrentBag<ServiceProvider> s_openServiceProviders = [];
    private static readonly Lazy<string> s_rootFolder = new(CreateRootFolder);
    private static readonly Lazy<string> s_templateFolder = new(CreateTemplateFolder);

    /// <summary>Returns a store in a new database, which is deleted when the process exits.</summary>
    /// <param name="addServices">Registers a service that is built on the stores, and what else it needs.</param>
    public static T CreateStore<T>(Action<IServiceCollection>? addServices = null)
        where T : notnull
    {
        var folder = Path.Combine(s_rootFolder.Value, Guid.NewGuid().ToString());
        var registrations = new ServiceCollection()
            .AddLogging()
            .AddSqliteStorage(folder, exclusive: false)
            .UseEmptyDatabase(folder, exclusive: false)
            .AddStores(TestModules.All);
        addServices?.Invoke(registrations);
        var services = registrations.BuildServiceProvider();
        s_openServiceProviders.Add(services);
        return services.GetRequiredService<T>();
    }

    /// <summary>
    /// Makes the SQLite storage that is already registered use new, empty databases. It skips the search for pending
    /// migrations, which takes longer than most tests.
    /// </summary>
    public static IServiceCollection UseEmptyDatabase(
        this IServiceCollection services,
        string folder,
        bool exclusive = true
    )
    {
        CopyEmptyDatabase(folder);
        return services.RemoveAll<SqliteDatabase>().AddSingleton(_ => new SqliteDatabase(folder, exclusive));
    }

    /// <summary>Puts empty databases with the current schema into a data folder.</summary>
    public static void CopyEmptyDatabase(string folder)
    {
        OwnerOnlyFile.CreateFolder(folder);
        foreach (var name in (string[])[SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName])
        {
            File.Copy(Path.Combine(s_templateFolder.Value, name), Path.Combine(folder, name));
        }
    }

    private static string CreateTemplateFolder()
    {
        var folder = Path.Combine(s_rootFolder.Value, "template");
        SqliteDatabase.Open(folder, TestModules.All.GetSchemas()).Dispose();
        return folder;
    }

    private static string CreateRootFolder()
    {
        var root = Directory.CreateTempSubdirectory("actors-tests-");
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            // Close the databases first, because Windows cannot delete open files.
            foreach (var services in s_openServiceProviders)
            {
                services.Dispose();
            }

            root.Delete(recursive: true);
        };
        return root.FullName;
    }
}
