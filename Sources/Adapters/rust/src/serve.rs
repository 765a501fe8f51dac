//! The loop that answers Nocturne's inputs.

use crate::context::{Context, Settings, Step};
use crate::wire::{decode, digest, fail, parse, Failure, Wire};
use crate::{panics, Message, Model, Node, System};
use serde_json::{json, Value};
use std::io::{self, BufRead, Write};
use std::os::{raw::c_int, unix::io::AsFd};
use std::panic::{self, AssertUnwindSafe};
use std::{collections::HashMap, env, fs, mem, rc::Rc};

/// Hosts the system's nodes until standard input ends.
///
/// From this call on, all that the program prints goes to standard error, and so into the traces.
pub fn serve<N: Node>(system: &System) -> io::Result<()> {
    extern "C" {
        fn dup2(from: c_int, to: c_int) -> c_int;
    }
    if env::var_os("NOCTURNE_IDENTIFY").is_some() {
        return writeln!(io::stdout(), "{}", digest(&fs::read(env::current_exe()?)?));
    }
    let output = fs::File::from(io::stdout().as_fd().try_clone_to_owned()?);
    // SAFETY: the call takes no pointer, and both descriptors stay open.
    if unsafe { dup2(2, 1) } < 0 {
        return Err(io::Error::last_os_error());
    }
    serve_on::<N>(system, io::stdin().lock(), output)
}

/// Speaks the wire protocol on other streams, for example in a test.
pub fn serve_on<N: Node>(
    system: &System,
    input: impl BufRead + 'static,
    output: impl Write + 'static,
) -> io::Result<()> {
    panics::record_stacks();
    let mut instances = Instances::<N>::new();
    let mut ctx = Context {
        wire: Wire { input: Box::new(input), output: Box::new(output) },
        mutants: system.mutants.iter().map(|mutant| mutant.name.into()).collect(),
        settings: Rc::default(),
        step: Step::default(),
    };
    ctx.wire.write(&system.hello())?;
    while let Some(line) = ctx.wire.read()? {
        ctx.step = serde_json::from_str(&line)?;
        for id in &ctx.step.drop {
            instances.remove(id);
        }
        let mut reply = catch(|| match ctx.step.r#in.as_str() {
            "generate" | "apply" => answer_for_model(system, parse(&line)),
            _ => answer_for_node(&mut instances, &mut ctx, &line),
        })?;
        if reply.get("panic").is_some() {
            instances.remove(&ctx.step.id);
        }
        reply["seq"] = ctx.step.seq.into();
        if ctx.step.describe || matches!(ctx.step.r#in.as_str(), "forge" | "resign") {
            reply["readClock"] = ctx.step.read_clock.get().into();
        }
        ctx.wire.write(&reply)?;
    }
    Ok(())
}

type Instances<N> = HashMap<u64, (N, Rc<Settings>)>;

fn answer_for_node<N: Node>(instances: &mut Instances<N>, ctx: &mut Context, line: &str) -> Value {
    let id = ctx.step.id;
    if ctx.step.r#in == "start" {
        ctx.settings = Rc::new(parse(line));
        instances.insert(id, (N::new(ctx), ctx.settings.clone()));
    }
    let (node, settings) =
        instances.get_mut(&id).unwrap_or_else(|| fail(format!("there is no instance {id}")));
    ctx.settings = settings.clone();
    let forged = |message: Message| message.into_effect(vec!["forge".into()]);
    let mut reply = json!({});
    reply["do"] = match ctx.step.r#in.as_str() {
        "forge" => {
            let seen: Vec<Message> = decode(&parse::<Value>(line)["seen"]);
            node.forge(ctx, &seen).into_iter().map(forged).collect()
        }
        "resign" => node.resign(ctx, parse(line)).into_iter().map(forged).collect(),
        _ => {
            node.step(ctx, parse(line));
            mem::take(&mut ctx.step.effects).into()
        }
    };
    if ctx.step.r#abstract {
        reply["abstraction"] = node.abstraction();
    }
    if ctx.step.describe {
        // A panic here is no fault of the step: a run must be the same with and without a trace.
        let state = panic::catch_unwind(AssertUnwindSafe(|| node.state()));
        let state = state.unwrap_or_else(|cause| {
            let text: String = decode(&panics::describe(&*cause)["text"]);
            Err(serde::ser::Error::custom(text))
        });
        match state {
            Ok(state) => reply["state"] = state,
            Err(why) => reply["undescribed"] = format!("cannot describe the state: {why}").into(),
        }
    }
    reply
}

fn answer_for_model(system: &System, mut line: Value) -> Value {
    match system.clients.as_ref().map(|clients| &clients.model) {
        Some(Model::Own { generate, .. }) if line["in"] == "generate" => {
            json!({"operation": generate(decode(&line["name"]), decode(&line["number"]))})
        }
        Some(Model::Own { apply, .. }) => {
            let (state, result) = apply(line["state"].take(), line["operation"].take());
            json!({"state": state, "result": result})
        }
        _ => fail("the system has no model of its own"),
    }
}

/// Returns the answer, or the reply that reports its panic.
fn catch(answer: impl FnOnce() -> Value) -> io::Result<Value> {
    panic::catch_unwind(AssertUnwindSafe(answer)).or_else(|cause| match cause.downcast_ref() {
        Some(Failure(reason)) => Err(io::Error::new(io::ErrorKind::Other, reason.as_str())),
        None => Ok(json!({ "panic": panics::describe(&*cause) })),
    })
}
