using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.TestKit;

/// <summary>
/// Creates Orleans' internal <c>Catalog</c> as its constructor does, but without <c>GC.GetTotalMemory(true)</c> and
/// without a gauge of queued requests. That call runs at least two full garbage collections for each silo. They pause
/// every running test, and took a quarter of the time of the grain and API tests.
/// </summary>
public static class QuickCatalog
{
    /// <summary>
    /// The Orleans version whose constructor this class mirrors. With any other version it does nothing, and the tests
    /// are only slower. Compare it with src/Orleans.Runtime/Catalog/Catalog.cs before you change the number.
    /// </summary>
    private const string OrleansVersion = "10.4.2.";

    private const int LockCount = 32;
    private const BindingFlags NonPublic = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly Assembly s_orleans = typeof(SystemTarget).Assembly;

    /// <summary>Replaces the registration of a silo. Call it after Orleans has registered its services.</summary>
    public static void AddTo(IServiceCollection services)
    {
        var version = s_orleans.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
        if (version.StartsWith(OrleansVersion, StringComparison.Ordinal))
        {
            services.AddSingleton(GetOrleansType("Catalog"), Create);
        }
    }

    private static object Create(IServiceProvider services)
    {
        var type = GetOrleansType("Catalog");
        var catalog = RuntimeHelpers.GetUninitializedObject(type);
        var shared = services.GetRequiredService(GetOrleansType("SystemTargetShared"));
        var baseConstructor = typeof(SystemTarget).GetConstructor(NonPublic, [typeof(GrainType), shared.GetType()])!;
        baseConstructor.Invoke(catalog, [SystemTargetGrainId.CreateGrainType("catalog"), shared]);

        var dependencies = type.GetConstructors().Single().GetParameters().Select(parameter => parameter.ParameterType);
        foreach (var field in type.GetFields(NonPublic | BindingFlags.DeclaredOnly))
        {
            if (dependencies.Contains(field.FieldType))
            {
                field.SetValue(catalog, services.GetRequiredService(field.FieldType));
            }
            else if (field.FieldType == typeof(ILogger))
            {
                field.SetValue(catalog, services.GetRequiredService<ILoggerFactory>().CreateLogger(type));
            }
            else if (field.FieldType == typeof(Lock[]))
            {
                field.SetValue(catalog, Enumerable.Range(0, LockCount).Select(_ => new Lock()).ToArray());
            }
        }

        var directory = services.GetRequiredService(GetOrleansType("ActivationDirectory"));
        directory.GetType().GetMethod("RecordNewTarget")!.Invoke(directory, [catalog]);
        return catalog;
    }

    private static Type GetOrleansType(string name) =>
        s_orleans.GetType($"Orleans.Runtime.{name}", throwOnError: true)!;
}
