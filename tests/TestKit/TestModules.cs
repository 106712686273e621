using System.Reflection;

namespace Actors.TestKit;

/// <summary>The modules of the running test project, and what they add to shared fixtures.</summary>
public static class TestModules
{
    private static Assembly? s_project;
    private static IReadOnlyList<IGrainModule>? s_all;

    /// <summary>The modules that stores and clusters host.</summary>
    public static IReadOnlyList<IGrainModule> All => s_all ?? throw CreateNotSelectedException();

    /// <summary>Creates every subclass of <typeparamref name="T"/> that is compiled into the test project.</summary>
    public static IReadOnlyList<T> CreateAll<T>() =>
        [
            .. (s_project ?? throw CreateNotSelectedException())
                .GetTypes()
                .Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(T)))
                .OrderBy(type => type.Name, StringComparer.Ordinal)
                .Select(type => (T)Activator.CreateInstance(type)!),
        ];

    internal static void Use(Assembly project, IReadOnlyList<IGrainModule> modules)
    {
        s_project = project;
        s_all = modules;
    }

    private static InvalidOperationException CreateNotSelectedException() =>
        new("Call TestProduct.Use from a module initializer of the test project.");
}
