using System.Reflection;
using Mono.Cecil;
using FieldReference = Mono.Cecil.FieldReference;
using ICustomAttributeProvider = Mono.Cecil.ICustomAttributeProvider;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Reads from the product's assemblies which types each type uses, and which methods it calls.</summary>
/// <remarks>
/// Nested types, including those of lambdas and async methods, count as their outermost type. The namespaces of source
/// generators are skipped. Reading takes several seconds, so all tests share one pass.
/// </remarks>
internal sealed class CompiledCode
{
    private static readonly Lazy<CompiledCode> s_product = new(() => new CompiledCode());

    private readonly List<TypeDependency> _dependencies = [];
    private readonly List<MethodCall> _calls = [];

    private CompiledCode()
    {
        foreach (var assembly in ProductAssemblies.All)
        {
            using var module = ModuleDefinition.ReadModule(assembly.Location);
            foreach (var type in module.Types.Where(IsHandwritten))
            {
                var references = GetReferences(type).Distinct().ToList();
                _dependencies.AddRange(
                    from used in references.SelectMany(GetTypes).Distinct()
                    select new TypeDependency(assembly, type.FullName, used.FullName)
                );
                _calls.AddRange(
                    from called in references.OfType<MethodReference>()
                    where GetTypes(called.DeclaringType).LastOrDefault() != type
                    select new MethodCall(
                        type.Name,
                        called.DeclaringType.Name,
                        called.Name,
                        called.Parameters.Count,
                        called.ReturnType.Name
                    )
                );
            }
        }
    }

    public static IReadOnlyList<TypeDependency> Dependencies => s_product.Value._dependencies;

    /// <summary>Returns the names of the types that call a matching method of another type, in alphabetical order.</summary>
    public static IEnumerable<string> ListCallers(Func<MethodCall, bool> predicate) =>
        s_product.Value._calls.Where(predicate).Select(call => call.Caller).Distinct().Order(StringComparer.Ordinal);

    private static bool IsHandwritten(TypeDefinition type) =>
        type.Namespace is "" || type.Namespace.StartsWith("Actors", StringComparison.Ordinal);

    private static IEnumerable<MemberReference?> GetReferences(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. GetConstraints(type),
            .. GetAttributeTypes(type),
            .. type.Fields,
            .. type.Fields.SelectMany(GetAttributeTypes),
            .. type.Properties.SelectMany(GetAttributeTypes),
            .. type.Methods.SelectMany(GetReferences),
            .. type.NestedTypes.SelectMany(GetReferences),
        ];

    private static IEnumerable<MemberReference?> GetReferences(MethodDefinition method) =>
        [
            method,
            .. GetConstraints(method),
            .. GetAttributeTypes(method),
            .. method.Body?.Variables.Select(variable => variable.VariableType) ?? [],
            .. method.Body?.ExceptionHandlers.Select(handler => handler.CatchType) ?? [],
            .. method.Body?.Instructions.Select(instruction => instruction.Operand).OfType<MemberReference>() ?? [],
        ];

    private static IEnumerable<TypeReference> GetConstraints(IGenericParameterProvider owner) =>
        owner.GenericParameters.SelectMany(parameter => parameter.Constraints).Select(item => item.ConstraintType);

    private static IEnumerable<TypeReference> GetAttributeTypes(ICustomAttributeProvider owner) =>
        owner.CustomAttributes.Select(attribute => attribute.AttributeType);

    /// <summary>Returns the outermost types that a type or the signature of a member is made of.</summary>
    private static IEnumerable<TypeReference> GetTypes(MemberReference? reference) =>
        reference switch
        {
            GenericParameter => [],
            GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(GetTypes),
            TypeSpecification type => GetTypes(type.ElementType),
            TypeReference { IsNested: true } type => GetTypes(type.DeclaringType),
            TypeReference type => [type],
            FieldReference field => GetTypes(field.DeclaringType).Concat(GetTypes(field.FieldType)),
            GenericInstanceMethod method => method
                .GenericArguments.SelectMany(GetTypes)
                .Concat(GetTypes(method.ElementMethod)),
            MethodReference method => method
                .Parameters.Select(parameter => parameter.ParameterType)
                .Append(method.ReturnType)
                .Append(method.DeclaringType)
                .SelectMany(GetTypes),
            _ => [],
        };
}

/// <param name="Assembly">The assembly of <paramref name="Type"/>.</param>
/// <param name="Type">The full name of a top-level type.</param>
/// <param name="Uses">The full name of a top-level type that it uses.</param>
internal sealed record TypeDependency(Assembly Assembly, string Type, string Uses);

/// <summary>A call from one top-level type to another. Types are named without their namespaces.</summary>
internal sealed record MethodCall(string Caller, string Type, string Method, int ParameterCount, string ReturnType);
