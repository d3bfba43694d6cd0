using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Faultline.Exploring.Copies;

/// <summary>Makes the fields of a copied object refer to copies.</summary>
/// <remarks>Code for each type is generated once, because reflection is too slow.</remarks>
internal static class FieldFix
{
    private static readonly ConcurrentDictionary<Type, Action<object, GraphCopy>?> Known = new();

    private static readonly MethodInfo Map =
        typeof(GraphCopy).GetMethod(nameof(GraphCopy.Map), BindingFlags.Instance | BindingFlags.NonPublic)!;

    private delegate void ItemFix<T>(ref T item, GraphCopy graph);

    /// <summary>The fix for a type; null if its objects refer to nothing that can change.</summary>
    public static Action<object, GraphCopy>? For(Type type) => Known.GetOrAdd(type, static type =>
    {
        if (!HasReferences(type)) return null;
        if (!type.IsArray) return Compile<Action<object, GraphCopy>>(type, argument: typeof(object));
        var item = type.GetElementType()!;
        if (!type.IsSZArray) throw new NotSupportedException($"arrays such as {type} are not copied");
        if (!item.IsValueType) return FixReferences;
        var create = typeof(FieldFix).GetMethod(nameof(ForStructs), BindingFlags.Static | BindingFlags.NonPublic)!;
        return (Action<object, GraphCopy>)create.MakeGenericMethod(item).Invoke(null, null)!;
    });

    /// <summary>Whether objects or values of a type refer to something that can change.</summary>
    private static bool HasReferences(Type type) =>
        type.IsArray ? CanLead(type.GetElementType()!) : Immutability.FieldsOf(type).Any(static field => CanLead(field.FieldType));

    /// <summary>Whether a field of a type can lead to something that can change.</summary>
    private static bool CanLead(Type type) => type.IsValueType
        ? !type.IsPrimitive && !type.IsEnum && HasReferences(type)
        : !type.IsPointer && !type.IsFunctionPointer && !Immutability.OfAllIn(type);

    /// <summary>Writes the code that fixes the fields of the value at an address on the stack.</summary>
    private static void Emit(ILGenerator code, Type type, LocalBuilder place)
    {
        if (type.IsDefined(typeof(InlineArrayAttribute))) throw new NotSupportedException($"inline arrays such as {type} are not copied");
        foreach (var field in Immutability.FieldsOf(type))
        {
            if (!CanLead(field.FieldType)) continue;
            if (!field.FieldType.IsValueType)
            {
                code.Emit(OpCodes.Ldloc, place);
                code.Emit(OpCodes.Ldarg_1);
                code.Emit(OpCodes.Ldloc, place);
                code.Emit(OpCodes.Ldfld, field);
                code.Emit(OpCodes.Call, Map);
                code.Emit(OpCodes.Stfld, field);
            }
            else
            {
                var inner = code.DeclareLocal(field.FieldType.MakeByRefType());
                code.Emit(OpCodes.Ldloc, place);
                code.Emit(OpCodes.Ldflda, field);
                code.Emit(OpCodes.Stloc, inner);
                Emit(code, field.FieldType, inner);
            }
        }
    }

    /// <summary>Generates the fix for an object, or for a struct that is passed in a box or by reference.</summary>
    private static TFix Compile<TFix>(Type type, Type argument) where TFix : Delegate
    {
        var method = new DynamicMethod("fix", typeof(void), [argument, typeof(GraphCopy)], typeof(FieldFix).Module, skipVisibility: true);
        var code = method.GetILGenerator();
        var place = code.DeclareLocal(type.IsValueType ? type.MakeByRefType() : type);
        code.Emit(OpCodes.Ldarg_0);
        if (type.IsValueType && !argument.IsByRef) code.Emit(OpCodes.Unbox, type);
        code.Emit(OpCodes.Stloc, place);
        Emit(code, type, place);
        code.Emit(OpCodes.Ret);
        return method.CreateDelegate<TFix>();
    }

    private static void FixReferences(object copy, GraphCopy graph)
    {
        var items = MemoryMarshal.CreateSpan(
            ref Unsafe.As<byte, object?>(ref MemoryMarshal.GetArrayDataReference((Array)copy)), ((Array)copy).Length);
        foreach (ref var item in items)
            if (item is not null)
                item = graph.Map(item);
    }

    private static Action<object, GraphCopy> ForStructs<T>()
    {
        var fix = Compile<ItemFix<T>>(typeof(T), argument: typeof(T).MakeByRefType());
        return (copy, graph) =>
        {
            foreach (ref var item in ((T[])copy).AsSpan()) fix(ref item, graph);
        };
    }
}
